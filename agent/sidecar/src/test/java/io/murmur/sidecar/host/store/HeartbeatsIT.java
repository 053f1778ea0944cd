package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.publish.Publisher;
import io.murmur.sidecar.testing.TestSwarm;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HeartbeatsIT {
    private static final String RESERVED = "murmur/beat";
    private static final Lifetime TTL = new Lifetime(600_000, false);

    @AutoClose
    private final TestSwarm swarm = new TestSwarm();

    private final Node node = swarm.start().node();
    private final SavedState blank = SavedStates.of(SavedStates.EMPTY, 0);

    private State write(String name, String value, Lifetime lifetime) throws InterruptedException {
        State before = node.view().state();
        var _ = new Publisher(node).writeOnce(name, Bytes.utf8(value), lifetime).join();
        Eventually.until(() -> !node.view().state().equals(before));
        return node.view().state();
    }

    /** Returns a state whose entries the peers have had up to a time. */
    private SavedState saved(State state, long sharedMillis) {
        return new SavedState(
                state,
                blank.home(),
                blank.roster(),
                List.of(),
                false,
                List.of(),
                List.of(),
                blank.tree(),
                state.lastVersion(),
                new History(List.of(new History.Period(0, sharedMillis)), Version.of(sharedMillis, 0), false));
    }

    @Test
    void aHeartbeatIsLeftOutOnceTheFileShowsThatPeersHaveAllOtherChanges() throws InterruptedException {
        Heartbeats heartbeats = new Heartbeats();
        SavedState unshared = saved(write(RESERVED, "card", TTL), 1);
        assertSame(unshared, heartbeats.toWrite(unshared));
        long later = Version.millis(unshared.lastVersion()) + 1;
        SavedState shared = saved(write(RESERVED, "card", TTL), later);
        assertSame(shared, heartbeats.toWrite(shared));
        assertSame(shared, heartbeats.toWrite(saved(write(RESERVED, "card", TTL), later + 1)));
        SavedState changed = saved(write(RESERVED, "other", TTL), later + 2);
        assertSame(changed, heartbeats.toWrite(changed));
    }

    @Test
    void neitherAnApplicationsRenewalNorALastingEntryIsAHeartbeat() throws InterruptedException {
        assertFalse(Heartbeats.areAllChanges(write("lease", "1", TTL), write("lease", "1", TTL)));
        assertFalse(Heartbeats.areAllChanges(
                write(RESERVED, "1", Lifetime.FOREVER), write(RESERVED, "1", Lifetime.FOREVER)));
    }
}
