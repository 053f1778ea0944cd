package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Values, copies, writers and lifetimes in a tree of three groups. The last test stops agents. */
@Timeout(90)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class TreeValuesIT {
    private static final int AGENTS = 9;
    private static final TestSwarm SWARM = new TestSwarm();

    @BeforeAll
    static void start() {
        SWARM.startTree(AGENTS, "{agent: {leave: 100ms}, gossip: {contentMax: 100KiB}}");
    }

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    /** Returns a follower, so that stopping those of two groups does not cost the top its quorum. */
    private static Sidecar inGroup(int group) {
        return SWARM.groups().get(group).reversed().stream()
                .filter(agent ->
                        Objects.requireNonNull(agent.node().view().leadership()).leader()
                                != agent.node().self().id())
                .findFirst()
                .orElseThrow();
    }

    private static HttpResponse<String> value(Sidecar agent, String key) throws Exception {
        Requests api = Requests.to(agent);
        return api.send(api.request("/v1/entries/" + key).header("Accept", "application/octet-stream"));
    }

    @Test
    void agentsOfOtherGroupsConfirmCopies() throws Exception {
        Requests api = Requests.to(inGroup(0));
        String value = "x".repeat(20_000);
        assertEquals(200, api.put("/v1/entries/long?copies=9&within=30s", value).statusCode());
        for (Sidecar agent : SWARM.agents()) {
            assertEquals(value, value(agent, "long").body());
        }
        Problem problem = Eventually.read(
                () -> assertProblem(504, api.put("/v1/entries/rare?copies=10&within=3s", "x")),
                late -> Objects.requireNonNull(late.copies()) >= AGENTS);
        assertEquals(AGENTS, problem.copies());
    }

    @Test
    void aValueAboveTheEagerLimitIsReadInEveryGroup() throws Exception {
        String value = "y".repeat(300_000);
        assertEquals(200, Requests.to(inGroup(1)).put("/v1/entries/huge", value).statusCode());
        for (Sidecar agent : SWARM.agents()) {
            Eventually.until(() -> Requests.to(agent).get("/v1/entries/huge").statusCode() == 200);
            assertEquals(value, value(agent, "huge").body());
        }
    }

    @Test
    void convergenceSaysWhomItCovers() throws Exception {
        Requests api = Requests.to(inGroup(0));
        assertEquals(200, api.put("/v1/entries/flag?copies=9&within=30s", "on").statusCode());
        CoverageDocument swarm = coverage(Eventually.read(
                () -> convergence(api, ""),
                found -> found.share() == 1 && !coverage(found).partial()));
        assertEquals("swarm", swarm.scope());
        assertEquals(AGENTS, swarm.agents());
        CoverageDocument group = coverage(convergence(api, "?group=true"));
        assertEquals("group", group.scope());
        assertEquals(SWARM.groups().getFirst().size(), group.agents());
    }

    private static ConvergenceDocument convergence(Requests api, String parameters) throws Exception {
        return Json.read(api.get("/v1/convergence/flag" + parameters).body(), ConvergenceDocument.class);
    }

    private static CoverageDocument coverage(ConvergenceDocument document) {
        return Objects.requireNonNull(document.coverage());
    }

    @Test
    void aWriterInAnotherGroupCanBeNamed() throws Exception {
        Sidecar other = inGroup(2);
        Requests api = Requests.to(inGroup(0));
        String path = "/v1/entries/plan?writers=self," + other.node().self().name();
        HttpResponse<String> written = Eventually.read(
                () -> api.put(path, "v1"), response -> !response.body().contains("the search is partial"));
        assertEquals(200, written.statusCode(), written.body());
        List<String> writers = Json.read(written.body(), EntryDocument.class).writers();
        assertTrue(
                Objects.requireNonNull(writers).contains(other.node().writer().hex()));
        assertProblem(404, api.put("/v1/entries/plan?writers=self,nobody", "v1"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aKeyDisappearsInEveryGroupWithItsOwnerButALargeValueStays() throws Exception {
        Sidecar killed = inGroup(0);
        Sidecar leaving = inGroup(1);
        String value = "z".repeat(50_000);
        String confirmed = "copies=9&within=30s";
        Sidecar staying = inGroup(2);
        for (Sidecar owner : List.of(killed, leaving, staying)) {
            String path = "/v1/entries/" + owner.node().self().name() + "?lifetime=owner&" + confirmed;
            assertEquals(200, Requests.to(owner).put(path, "here").statusCode());
        }
        assertEquals(
                200,
                Requests.to(killed)
                        .put("/v1/entries/legacy?" + confirmed, value)
                        .statusCode());
        String survivor = staying.node().self().name();

        SWARM.stop(killed);
        SWARM.leave(leaving);
        Sidecar joined = SWARM.start(TestSwarm.TREE);
        Eventually.until(() -> value(joined, "legacy").body().equals(value));
        for (Sidecar agent : SWARM.agents()) {
            Eventually.until(() -> value(agent, killed.node().self().name()).statusCode() == 404
                    && value(agent, leaving.node().self().name()).statusCode() == 404
                    && value(agent, survivor).statusCode() == 200);
        }
    }
}
