package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.gossip.History;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutOffWatchTest {
    private static final State EMPTY = State.empty(Limits.DEFAULT);

    private static View view(Status other, Lifecycle lifecycle) {
        Member self = new Member(1, new Address(0, 1, 1), 1, Status.ALIVE, "ada");
        Member peer = new Member(2, new Address(0, 2, 1), 1, other, "ben");
        return new View(
                EMPTY,
                EMPTY,
                Roster.of(List.of(self, peer)),
                List.of(),
                lifecycle,
                0,
                ExpiryIndex.NONE,
                null,
                null,
                null,
                true,
                History.NONE,
                null);
    }

    @Test
    void logsOnceWhenCutOffAndOnceWhenReconnected() {
        CutOffWatch watch = new CutOffWatch();
        try (Lines lines = new Lines(CutOffWatch.class)) {
            watch.tick(view(Status.ALIVE, Lifecycle.READY));
            for (int i = 0; i < 3 * CutOffWatch.TICKS_MIN; i++) {
                watch.tick(view(Status.DEAD, Lifecycle.READY));
            }
            watch.tick(view(Status.ALIVE, Lifecycle.READY));
            watch.tick(view(Status.ALIVE, Lifecycle.READY));
            assertEquals(
                    List.of(
                            "WARNING this agent is cut off from the swarm: no other member responds; check the network",
                            "INFO this agent has reconnected to the swarm"),
                    lines.seen());
        }
    }

    @Test
    void anAgentIsNotCutOffWhenItOrItsPeersLeave() {
        CutOffWatch watch = new CutOffWatch();
        try (Lines lines = new Lines(CutOffWatch.class)) {
            for (int i = 0; i < 3 * CutOffWatch.TICKS_MIN; i++) {
                watch.tick(view(Status.LEFT, Lifecycle.READY));
            }
            for (int i = 0; i < 3 * CutOffWatch.TICKS_MIN; i++) {
                watch.tick(view(Status.DEAD, Lifecycle.LEAVING));
            }
            assertEquals(List.of(), lines.seen());
        }
    }
}
