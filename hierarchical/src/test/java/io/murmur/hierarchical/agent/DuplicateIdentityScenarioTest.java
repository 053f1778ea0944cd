package io.murmur.hierarchical.agent;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.MemoryStore;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two agents with the same identity share one vote. Once they detect each other, the newer one neither votes nor leads.
 */
class DuplicateIdentityScenarioTest {
    private static final int AGENTS = 5;
    private static final int ORIGINAL = 4;
    private static final int COPY = 5;

    private final List<MemoryStore> stores = new ArrayList<>();

    private void store(Swarm swarm, MemoryStore store) {
        stores.add(store);
        swarm.extending(local ->
                new Hierarchy(local, HierarchySettings.lan(), KnownTree.NONE, store, ValueInterner.NONE, null));
    }

    private Swarm led(long seed) {
        Swarm swarm = new Swarm(Settings.lan(), seed);
        for (int i = 0; i < AGENTS; i++) {
            store(swarm, new MemoryStore());
            if (i == 0) {
                swarm.join();
            } else {
                swarm.join(0);
            }
        }
        assertTrue(swarm.until(() -> votes(swarm) == AGENTS && acting(swarm) == 1, 60 * SECOND));
        return swarm;
    }

    /** Returns the size of the smallest configuration of any agent. */
    private static int votes(Swarm swarm) {
        return IntStream.range(0, AGENTS)
                .map(i -> hierarchy(swarm, i).hardStates().values().stream()
                        .mapToInt(kept -> kept.configuration().members().size())
                        .max()
                        .orElse(0))
                .min()
                .orElse(0);
    }

    private static Hierarchy hierarchy(Swarm swarm, int index) {
        return (Hierarchy) swarm.agent(index).extension();
    }

    private static boolean holdsLease(Swarm swarm, int index) {
        List<TreeView.GroupView> memberships = hierarchy(swarm, index).view().memberships();
        return !memberships.isEmpty() && memberships.getFirst().holdsLease(swarm.nowNanos());
    }

    private static long acting(Swarm swarm) {
        return IntStream.range(0, swarm.size())
                .filter(i -> holdsLease(swarm, i))
                .count();
    }

    /** Starts an agent from a copy of a running agent's data directory. */
    private void copy(Swarm swarm, int seed) {
        store(swarm, stores.get(ORIGINAL).copy());
        Member original = Swarm.member(ORIGINAL);
        Member copy = new Member(original.id(), Swarm.address(COPY), 1, Status.ALIVE, original.name());
        assertEquals(COPY, swarm.join(copy, Swarm.address(COPY), seed));
    }

    private static boolean isSilent(Swarm swarm, int index) {
        return swarm.agent(index).lifecycle() == Lifecycle.SILENT;
    }

    @Test
    void aCopyIsSilencedAndTheGroupStaysLed() {
        Swarm swarm = led(3);
        copy(swarm, 0);
        assertTrue(swarm.until(() -> isSilent(swarm, COPY), 3 * SECOND));
        swarm.run(3 * SECOND);
        swarm.history().clear();
        for (int i = 0; i < 200; i++) {
            swarm.run(50 * MILLI);
            assertEquals(1, acting(swarm));
        }
        assertFalse(swarm.history().observations().stream()
                .anyMatch(seen -> seen.agent() == COPY
                        && seen.event() instanceof TreeEvent.Elected(int _, long _, ElectionEvent.Voted _)));
        assertFalse(isSilent(swarm, ORIGINAL));
    }

    /** Each side of the partition has three of five votes, because both have the duplicated identity. */
    @ParameterizedTest
    @ValueSource(longs = {4, 5, 6})
    void oneLeaderRemainsAfterAPartitionWithADuplicateOnEachSide(long seed) {
        Swarm swarm = led(seed);
        swarm.network().only((from, to) -> side(from) == side(to));
        copy(swarm, 0);
        swarm.run(30 * SECOND);
        assertFalse(isSilent(swarm, COPY));
        swarm.network().heal();
        assertTrue(swarm.until(() -> isSilent(swarm, COPY), 15 * SECOND));
        assertFalse(holdsLease(swarm, COPY));
        swarm.run(10 * SECOND);
        for (int i = 0; i < 200; i++) {
            swarm.run(50 * MILLI);
            assertFalse(holdsLease(swarm, COPY));
            assertEquals(1, acting(swarm));
        }
    }

    private static boolean side(int index) {
        return index == 0 || index == 1 || index == COPY;
    }
}
