package io.murmur.sidecar.feature.team;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static io.murmur.sidecar.testing.TeamSwarm.api;
import static io.murmur.sidecar.testing.TeamSwarm.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.HostPort;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.call.Calling;
import io.murmur.sidecar.feature.call.FrameClient;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TeamSwarm;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job outlasts its gateway. */
@Timeout(180)
class TeamFailoverIT {
    @AutoClose
    private final TeamSwarm swarm;

    private final String token;

    TeamFailoverIT(@TempDir Path folder) throws Exception {
        swarm = new TeamSwarm(folder, true, Map.of());
        token = swarm.invite("a");
    }

    @Test
    void afterAKillAJobHasItsLockAndWritesAndAddsNothingTwice() throws Exception {
        Tunnel job = swarm.job(token, "one");
        Sidecar first = swarm.gatewayOf(job);
        String session = field(api(job).post("/v1/sessions?ttl=1m", ""), "session");
        String fence = field(api(job).put("/v1/locks/l?session=" + session, ""), "token");
        String addition = "{\"amount\": 1, \"id\": \"x\"}";
        assertEquals("1", field(api(job).post("/v1/counters/c", addition), "value"));
        assertEquals("1", field(api(job).post("/v1/counters/c?age=1ms", addition), "value"));
        field(api(job).post("/v1/entries", "{\"changes\": [{\"key\": \"k\", \"value\": \"v\"}]}"), "entries");

        swarm.servers.kill(List.of(first));
        HostPort dead = HostPort.parse(TestSwarm.address(first));
        Eventually.until(() -> job.gateway() != null && !dead.equals(job.gateway()));
        assertEquals("v", field(api(job).get("/v1/entries/k"), "value"));
        assertKind("outcome-unknown", api(job).post("/v1/counters/c?age=1ms", addition));
        assertEquals("1", field(api(job).get("/v1/counters/c"), "value"));
        Eventually.until(() -> api(job).put("/v1/sessions/" + session, "").statusCode() == 200);
        assertEquals(fence, field(api(job).put("/v1/locks/l?session=" + session, ""), "token"));
    }

    @Test
    @Tag("thorough")
    void aCallToADeadGatewayGoesToAWorkerThatHasAppearedMeanwhile() throws Exception {
        Sidecar dead = swarm.servers.agent("ben");
        Requests elsewhere = Requests.to(swarm.servers.agent("cy"));
        try (Events before = Requests.to(dead).events("/v1/calls/job", null)) {
            before.next("ready", WorkerDocument.class);
            Calling.awaitInstances(swarm.operator(), "job", 1);
            try (FrameClient caller = FrameClient.open(swarm.servers.agent("ada"), "")) {
                swarm.servers.kill(List.of(dead));
                caller.send(FrameClient.CALL, 1, "", "service=job");
                try (Events after = elsewhere.events("/v1/calls/job", null)) {
                    after.next("ready", WorkerDocument.class);
                    elsewhere.post(
                            "/v1/call-responses/"
                                    + after.next("call", IncomingCallDocument.class)
                                            .id(),
                            "done");
                    assertEquals(
                            "done", caller.next(FrameClient.RESPONSE).body().text());
                }
            }
        }
    }

    @Test
    void aGatewayThatHasJustLostItsPeersAcknowledgesNoWriteAlone() throws Exception {
        Sidecar last = swarm.servers.agent("ada");
        Requests api = api(swarm.jobAt(last, token, "one"));
        field(api.put("/v1/entries/k", "first"), "value");

        swarm.servers.kill(List.of(swarm.servers.agent("ben"), swarm.servers.agent("cy")));
        Eventually.until(() -> last.node().view().roster().dead() == 2);

        assertKind("leaving", api.put("/v1/entries/k", "second"));
        assertEquals("first", field(api.get("/v1/entries/k"), "value"));
        Eventually.until(() -> api.put("/v1/entries/k", "third").statusCode() == 200);
    }

    @Test
    @Tag("thorough")
    void aDrainFinishesAJobsCallsInBothDirectionsAndThenMovesIt() throws Exception {
        Sidecar leaving = swarm.servers.agent("ben");
        Tunnel worker = swarm.jobAt(leaving, token, "worker");
        Tunnel caller = swarm.jobAt(leaving, token, "caller");
        try (Events calls = api(worker).events("/v1/calls/job", null)) {
            calls.next("ready", WorkerDocument.class);
            var response = inBackground(() -> api(caller).post("/v1/calls?service=job&wait=true", ""));
            String id = calls.next("call", IncomingCallDocument.class).id();
            HostPort before = worker.gateway();
            var left = inBackground(() -> leaving.leave());

            calls.next("move", WorkerDocument.class); // which this worker does not follow
            Eventually.until(() -> caller.gateway() != null && !caller.gateway().equals(before));
            assertEquals(200, api(caller).put("/v1/entries/k", "v").statusCode());
            assertEquals(before, worker.gateway());
            assertEquals(
                    204, api(worker).post("/v1/call-responses/" + id, "done").statusCode());
            assertEquals("done", response.get().body());
            assertTrue(left.get());
            Eventually.until(() -> worker.gateway() != null && !worker.gateway().equals(before));
            assertEquals("v", field(api(worker).get("/v1/entries/k"), "value"));
        }
    }
}
