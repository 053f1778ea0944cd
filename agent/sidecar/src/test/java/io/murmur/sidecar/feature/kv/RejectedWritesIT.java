package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An agent that cannot accept a write returns a problem and leaves its state unchanged. */
class RejectedWritesIT {
    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private Requests start(String settings) {
        return Requests.to(swarm.start("api: {writeWait: 20ms}\n" + settings));
    }

    private static String kind(HttpResponse<String> response, int status) {
        return assertProblem(status, response).type().replace("urn:murmur:problem:", "");
    }

    private static void assertWritten(HttpResponse<String> response) {
        assertEquals(200, response.statusCode(), response.body());
    }

    /** With one round a day, every write after the first round stays queued for the rest of the test. */
    @Test
    @Timeout(30)
    void anAgentWithAFullGossipQueueRespondsBusyWithRetryAfter() throws Exception {
        String slow = "gossip: {interval: 1d, newsInterval: 1d, hotInterval: 1d, newsMax: 2}"; // 64 for a quiet writer
        Requests api = start(slow);
        start(slow);
        swarm.awaitMembers();
        int accepted = 0;
        while (api.put("/v1/entries/taken" + accepted, "1").statusCode() == 200) {
            accepted++;
        }
        assertTrue(accepted >= 64 && accepted <= 65, accepted + " writes were accepted");
        String before = api.root();
        for (HttpResponse<String> rejected : List.of(
                api.put("/v1/entries/other", "3"),
                api.put("/v1/entries/taken0", "another"),
                api.put("/v1/entries/long", "x".repeat(20_000)),
                api.delete("/v1/entries/taken1"))) {
            assertEquals("busy", kind(rejected, 429));
            assertEquals("1", rejected.headers().firstValue("Retry-After").orElse(""));
        }
        assertEquals(before, api.root());
        assertEquals(404, api.get("/v1/entries/other").statusCode());
    }

    /** No write is ever sent, so the agent is busy after a batch or two. */
    @Test
    @Timeout(30)
    void aDeletionByPrefixThatHasHadAnEffectIsNotRejectedAsBusy() throws Exception {
        String slow = "gossip: {interval: 1d, newsInterval: 1d, hotInterval: 1d, newsMax: 402}";
        Requests api = start(slow);
        for (int i = 0; i < 400; i++) {
            assertWritten(api.put("/v1/entries/old/" + i, "1"));
        }
        start(slow);
        swarm.awaitMembers();
        String response = api.delete("/v1/entries?prefix=old/").body();
        int deleted = swarm.node(0).view().of(Scope.SWARM).tombstones();
        assertEquals("{\"deleted\":" + deleted + ",\"more\":true}", response);
    }

    @Test
    void atTheEntryLimitAnAgentAcceptsOnlyOverwrites() throws Exception {
        Requests api = start("limits: {entries: 2}");
        assertWritten(api.put("/v1/entries/one", "1"));
        assertWritten(api.put("/v1/entries/two", "2"));
        assertFull(api, "/v1/entries/three", 1);
        assertWritten(api.put("/v1/entries/one", "another"));
        assertWritten(api.delete("/v1/entries/two"));
        assertFull(api, "/v1/entries/three", 1);
    }

    @Test
    void atTheByteLimitAnAgentAcceptsANewKeyOnceSpaceIsFreed() throws Exception {
        Requests api = start("limits: {state: 600B}\nsecurity: {seals: single}");
        assertWritten(api.put("/v1/entries/one", "x".repeat(300)));
        assertFull(api, "/v1/entries/two", 300);
        assertWritten(api.put("/v1/entries/one", "x"));
        assertWritten(api.put("/v1/entries/two", "x".repeat(300)));
    }

    @Test
    void largeValuesHaveTheirOwnLimit() throws Exception {
        Requests api = start("limits: {value: 100B, contents: 300B}");
        assertWritten(api.put("/v1/entries/one", "x".repeat(200)));
        assertFull(api, "/v1/entries/two", 200);
        assertWritten(api.put("/v1/entries/two", "short"));
        assertEquals(200, api.raw("/v1/entries/one").length);
    }

    /** Asserts that a new key is rejected for lack of space and changes nothing. */
    private static void assertFull(Requests api, String path, int bytes) throws IOException, InterruptedException {
        String before = api.root();
        assertEquals("full", kind(api.put(path, "y".repeat(bytes)), 507));
        assertEquals(before, api.root());
        assertEquals(404, api.get(path).statusCode());
    }
}
