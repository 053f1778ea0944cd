package io.murmur.sidecar.feature.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.expiry.ExpiryIndex;
import io.murmur.protocol.gossip.MissingValues;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.State;
import io.murmur.protocol.sync.History;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutOffWatchTest {
    private static final State EMPTY = State.empty(Limits.DEFAULT);

    private final Troubles troubles = new Troubles();
    private final CutOffWatch watch = new CutOffWatch(troubles);

    private static View view(Status other, Lifecycle lifecycle) {
        Member self = new Member(1, new Address(0, 1, 1), 1, Status.ALIVE, "ada");
        Member peer = new Member(2, new Address(0, 2, 1), 1, other, "ben");
        return new View(
                EMPTY,
                EMPTY,
                Roster.of(List.of(self, peer)),
                List.of(),
                List.of(),
                SavedTree.NONE,
                lifecycle,
                0,
                ExpiryIndex.NONE,
                null,
                null,
                null,
                true,
                true,
                true,
                false,
                MissingValues.NONE,
                History.NONE);
    }

    @Test
    void anAgentWhosePeersAreAllDeadHasATroubleUntilOneReturns() {
        assertTrue(troubleAfter(Status.DEAD, Lifecycle.READY).contains("no other member responds"));
        assertEquals("", troubleAfter(Status.ALIVE, Lifecycle.READY));
    }

    @Test
    void anAgentIsNotCutOffWhenItOrItsPeersLeave() {
        assertEquals("", troubleAfter(Status.LEFT, Lifecycle.READY));
        assertEquals("", troubleAfter(Status.DEAD, Lifecycle.LEAVING));
    }

    @Test
    void isolationAndItsEndAreLoggedUnderTheReleasedName() {
        try (Lines lines = new Lines(CutOffWatch.class).all()) {
            troubleAfter(Status.DEAD, Lifecycle.READY);
            troubleAfter(Status.ALIVE, Lifecycle.READY);
            assertEquals(2, lines.seen().size());
        }
    }

    private String troubleAfter(Status other, Lifecycle lifecycle) {
        for (int i = 0; i < CutOffWatch.TICKS_MIN; i++) {
            watch.tick(view(other, lifecycle));
        }
        return troubles.reason(Trouble.ISOLATED);
    }
}
