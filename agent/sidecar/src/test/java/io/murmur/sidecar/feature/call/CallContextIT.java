package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.feature.call.Calling.awaitInstances;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What travels with a call besides its body. */
@Timeout(120)
class CallContextIT {
    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private static Events serve(Requests callee, Requests caller) throws Exception {
        Events worker = callee.events("/v1/calls/job", null);
        worker.next("ready", WorkerDocument.class);
        awaitInstances(caller, "job", 1);
        return worker;
    }

    @Test
    void theWorkerGetsTracestateAndTheBaggageThatFits() throws Exception {
        Requests caller = Requests.to(swarm.start());
        try (Events worker = serve(Requests.to(swarm.start()), caller)) {
            var _ = inBackground(() -> caller.send(caller.request("/v1/calls?service=job")
                    .header("traceparent", PARENT)
                    .header("tracestate", "ot=th:8")
                    .header("baggage", "session.id=7,long=" + "x".repeat(3_000))
                    .POST(BodyPublishers.noBody())));
            IncomingCallDocument call = worker.next("call", IncomingCallDocument.class);
            assertEquals("ot=th:8 session.id=7", call.tracestate() + " " + call.baggage());
        }
    }

    @Test
    void eachEndReadsWhatTheOtherWroteBefore() throws Exception {
        writeThenCall(7, 40);
    }

    @Test
    @Tag("slow")
    @Timeout(1_800)
    void noReadMissesInThousandsOfCallsAcrossGroups() throws Exception {
        writeThenCall(12, 5_000);
    }

    private void writeThenCall(int agents, int calls) throws Exception {
        swarm.startTree(agents, "{}");
        Requests caller = Requests.to(swarm.groups().getFirst().getLast());
        Requests callee = Requests.to(swarm.groups().getLast().getLast());
        try (Events worker = serve(callee, caller)) {
            for (int i = 1; i <= calls; i++) {
                String number = Integer.toString(i);
                caller.put("/v1/entries/first/" + i % 100, number);
                caller.put("/v1/entries/input", number);
                caller.post("/v1/counters/calls", "{\"amount\": 1}");
                var response = inBackground(() -> caller.post("/v1/calls?service=job", ""));
                String id = worker.next("call", IncomingCallDocument.class).id();
                // A read that waits gives the other writes time to arrive, so each kind comes first in turn.
                String path = List.of("entries/input", "entries?prefix=first/" + i % 100, "counters/calls")
                        .get(i % 3);
                String read = callee.get("/v1/" + path).body();
                assertTrue(read.matches(".*\"value\":\"?" + i + "\\D.*"), i + ": " + read);
                callee.put("/v1/entries/output", number);
                callee.post("/v1/call-responses/" + id, "");
                assertEquals(200, response.get().statusCode());
                assertEquals(number, new String(caller.raw("/v1/entries/output"), StandardCharsets.UTF_8));
            }
        }
    }
}
