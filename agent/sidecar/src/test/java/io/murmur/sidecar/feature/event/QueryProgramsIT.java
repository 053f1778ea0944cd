package io.murmur.sidecar.feature.event;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.event.EventDocuments.IncomingQueryDocument;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.host.node.OpenQueries;
import io.murmur.sidecar.testing.InBothTopologies;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queries that a running program answers. */
@Timeout(120)
@Tag("slow")
class QueryProgramsIT extends InBothTopologies {
    @Override
    protected void startAgents() {
        swarm.start();
        swarm.start("{agent: {zone: work}, events: {handlers: [{on: query, name: status, run: [echo, handler]}]}}");
        swarm.awaitMembers();
    }

    /** Returns the responses. A query that is refused by the rate limit has none. */
    private List<String> ask(String within) throws Exception {
        var response =
                Requests.to(swarm.agents().getFirst()).post("/v1/queries/status?zone=work&within=" + within, "now");
        return response.statusCode() == 429
                ? List.of()
                : Json.read(response.body(), QueryDocument.class).answers().stream()
                        .map(reply -> reply.content().strip())
                        .toList();
    }

    @Test
    void aProgramAnswersOnceAndInPlaceOfTheHandlerWhileItIsConnected() throws Exception {
        Requests worker = Requests.to(swarm.agents().getLast());
        try (Events queries = worker.events("/v1/queries/status", null)) {
            assertEquals("ready", queries.next().name());
            Future<List<String>> answers = inBackground(new FutureTask<>(() -> ask("20s")));
            IncomingQueryDocument query = queries.next("query", IncomingQueryDocument.class);
            assertEquals("now", query.payload());
            String path = "/v1/query-responses/" + query.id();
            String longest = "x".repeat(OpenQueries.RESPONSE_BYTES_MAX);
            assertProblem(413, worker.post(path, longest + "x"));
            assertEquals(204, worker.post(path, longest).statusCode());
            assertEquals(
                    "urn:murmur:problem:answered",
                    assertProblem(409, worker.post(path, "again")).type());
            assertEquals(List.of(longest), answers.get());
        }
        Eventually.until(() -> ask("1s").equals(List.of("handler")));
    }

    private static <T> Future<T> inBackground(FutureTask<T> task) {
        Thread.startVirtualThread(task);
        return task;
    }
}
