package io.murmur.sidecar.feature.event;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.event.EventRing;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.event.EventDocuments.EventDocument;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.InBothTopologies;
import io.murmur.telemetry.vocabulary.Build;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events and queries between agents, through their APIs. */
@Timeout(60)
class EventsIT extends InBothTopologies {
    @Override
    protected void startAgents() throws Exception {
        join("eu/1a");
        join("us/2b");
    }

    private Requests join(String zone) throws Exception {
        Sidecar agent = swarm.start("agent: {zone: " + zone + "}");
        swarm.awaitMembers();
        return Requests.to(agent);
    }

    @AfterEach
    void removeLateJoiners() {
        swarm.agents().stream().skip(2).forEach(swarm::leave);
        swarm.awaitMembers();
        swarm.awaitConvergence(); // or the next test's stream would get this test's events
    }

    private static HttpResponse<String> send(Requests api, String path, String payload) throws Exception {
        return api.send(api.request("/v1/events/" + path).POST(BodyPublishers.ofString(payload)));
    }

    private static EventDocument next(Events events) throws Exception {
        Events.Event event = events.next();
        assertEquals("event", event.name());
        return Json.read(event.data(), EventDocument.class);
    }

    @Test
    void anEventReachesItsAudienceOnceAndNoLaterJoiner() throws Exception {
        Requests ada = Requests.to(swarm.agents().get(0));
        Requests ben = Requests.to(swarm.agents().get(1));
        try (Events atAda = ada.events("/v1/events", null);
                Events atBen = ben.events("/v1/events?name=deploy", null)) {
            assertEquals("ready", atAda.next().name());
            assertEquals("ready", atBen.next().name());
            assertEquals(200, send(ada, "deploy?zone=eu", "only at ada").statusCode());
            assertEquals(200, send(ada, "other", "not asked for").statusCode());
            assertEquals(200, send(ada, "deploy", "v1.2").statusCode());
            EventDocument got = next(atBen);
            assertEquals("v1.2", got.payload());
            assertEquals(Encodings.hex(swarm.agents().get(0).node().self().id()), got.owner());
            assertEquals(
                    List.of("only at ada", "not asked for", "v1.2"),
                    List.of(
                            next(atAda).content(),
                            next(atAda).content(),
                            next(atAda).content()));
        }
        Requests late = join("eu/1a");
        try (Events atLate = late.events("/v1/events", null)) {
            assertEquals("ready", atLate.next().name());
            assertEquals(200, send(ben, "restart", "").statusCode());
            assertEquals("restart", next(atLate).name());
        }
    }

    @Test
    void eventsAreRateLimited() throws Exception {
        Requests api = join("eu/1a"); // the others keep their allowance
        int sent = 0;
        HttpResponse<String> response = send(api, "flood", "0");
        while (response.statusCode() == 200) {
            response = send(api, "flood", Integer.toString(++sent));
        }
        assertTrue(sent >= EventRing.SLOTS, "sent " + sent);
        assertEquals("urn:murmur:problem:events", assertProblem(429, response).type());
        assertTrue(response.headers().firstValue("Retry-After").isPresent());
    }

    private QueryDocument countedQuery(Requests api, String path) throws Exception {
        QueryDocument query;
        do { // a tree that is changing cannot count its agents, and gives no total
            swarm.awaitMembers();
            HttpResponse<String> all = api.post("/v1/queries/" + path, "");
            assertEquals(200, all.statusCode(), all.body());
            query = Json.read(all.body(), QueryDocument.class);
        } while (query.asked() == null);
        return query;
    }

    @Test
    void aQueryCollectsAResponseFromEachTargetedAgent() throws Exception {
        Requests ada = Requests.to(swarm.agents().get(0));
        QueryDocument query = countedQuery(ada, "version?within=20s");
        assertEquals(List.of(swarm.size(), swarm.size()), Arrays.asList(query.asked(), query.answered()));
        assertEquals(
                List.of("agent-0 " + Build.VERSION, "agent-1 " + Build.VERSION),
                query.answers().stream()
                        .map(reply -> reply.agent() + " " + reply.answer())
                        .filter(reply -> !reply.startsWith("bystander"))
                        .toList());
        for (String name : List.of("uptime", "load")) {
            query = countedQuery(ada, name + "?within=20s&zone=us");
            assertEquals("agent-1", query.answers().getFirst().agent());
            assertEquals(1, query.asked());
        }
        HttpResponse<String> none =
                ada.send(ada.request("/v1/queries/mood?within=50ms").POST(BodyPublishers.noBody()));
        query = Json.read(none.body(), QueryDocument.class);
        assertEquals(0, query.answered());
        assertProblem(400, ada.send(ada.request("/v1/queries/mood?within=2h").POST(BodyPublishers.noBody())));
    }

    @ParameterizedTest
    @CsvSource({
        "400, bad-request, '', 1 to 64 bytes",
        "400, bad-request, a%0Ab, control characters",
        "400, bad-request, a?zone=, labels between slashes",
        "400, bad-request, a?zone=x//y, labels between slashes",
        "400, bad-request, a?role=worker, unknown parameter",
    })
    void invalidRequestsAreRejectedWithAReason(int status, String kind, String path, String detail) throws Exception {
        Problem problem = assertProblem(status, send(Requests.to(swarm.agents().getFirst()), path, "x"));
        assertEquals("urn:murmur:problem:" + kind, problem.type());
        assertTrue(problem.detail().contains(detail), problem.detail());
    }

    @Test
    void aPayloadIsLimitedTo512Bytes() throws Exception {
        Requests api = Requests.to(swarm.agents().getFirst());
        assertEquals(200, send(api, "full", "x".repeat(512)).statusCode());
        assertTrue(assertProblem(413, send(api, "fuller", "x".repeat(513)))
                .detail()
                .contains("up to 512 bytes"));
    }
}
