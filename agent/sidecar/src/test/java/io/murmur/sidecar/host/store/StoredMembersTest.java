package io.murmur.sidecar.host.store;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.model.SavedTree;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.sync.History;
import java.util.List;
import java.util.stream.IntStream;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;

class StoredMembersTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void aLargeRosterPostponesArrivalsForSecondsButNoDeathOrOwnLeave() {
        try (MVStore file = new MVStore.Builder().open()) {
            StoredMembers stored = new StoredMembers(file);
            Roster roster = Roster.of(IntStream.rangeClosed(1, 20)
                    .mapToObj(StoredMembersTest::member)
                    .toList());
            stored.write(saved(roster, false), 1, 0);

            Roster grown = roster.with(member(21));
            assertFalse(stored.isDue(saved(grown, false), SECOND));
            assertTrue(stored.isPostponed());
            assertTrue(stored.isDue(saved(grown, false), 3 * SECOND));
            assertFalse(stored.isPostponed());
            assertTrue(stored.isDue(saved(grown, true), SECOND));
            assertTrue(stored.isDue(saved(roster.with(member(2).with(Status.DEAD)), false), SECOND));
        }
    }

    private static Member member(int id) {
        return new Member(id, new Address(0, id, 1), 0, Status.ALIVE, "agent-" + id);
    }

    private static SavedState saved(Roster roster, boolean leaving) {
        return new SavedState(
                SavedStates.EMPTY,
                SavedStates.EMPTY,
                roster,
                List.of(),
                leaving,
                List.of(),
                List.of(),
                SavedTree.NONE,
                0,
                History.NONE);
    }
}
