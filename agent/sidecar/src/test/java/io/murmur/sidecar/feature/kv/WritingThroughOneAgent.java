package io.murmur.sidecar.feature.kv;

import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.testing.InBothTopologies;
import org.junit.jupiter.api.AfterEach;

/** Gives the tests of a subclass one agent's API, and checks that their writes reach the whole swarm. */
abstract class WritingThroughOneAgent extends InBothTopologies {
    @SuppressWarnings("NullAway.Init")
    protected Requests api;

    @Override
    protected void startAgents() {
        api = Requests.to(swarm.start("{agent: {name: it, leave: 100ms}, api: {watchHistory: 16, watchersMax: 2}}"));
    }

    @AfterEach
    void everyAgentGetsTheWrites() {
        swarm.awaitConvergence();
    }
}
