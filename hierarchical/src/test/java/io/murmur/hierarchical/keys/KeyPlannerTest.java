package io.murmur.hierarchical.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.keys.KeyPlanner.Refusal;
import io.murmur.hierarchical.keys.KeyStep.Kind;
import io.murmur.hierarchical.keys.KeyTally.Extent;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyPlannerTest {
    private static final int FRESH = 100;

    /** Agents that receive each plan at once. The first takes the steps. */
    private static final class Agents {
        final List<List<Integer>> rings;

        @Nullable
        KeyPlan plan;

        private int wraps;

        Agents(List<List<Integer>> rings) {
            this.rings = new ArrayList<>(rings);
        }

        KeyTally tally() {
            return new KeyTally(List.copyOf(rings), Extent.WHOLE);
        }

        @Nullable
        Refusal take(KeyStep step) {
            KeyPlanner planner = new KeyPlanner(rings.getFirst(), plan, tally());
            Refusal refusal = planner.refusal(step);
            if (refusal == null) {
                KeyPlan next = Objects.requireNonNull(
                        KeyPlan.read(planner.plan(step, this::wrap).encode().toArray()));
                plan = next;
                rings.replaceAll(ring -> next.applyTo(ring, item -> item.isWrappedUnder(ring)));
            }
            return refusal;
        }

        private Bytes wrap(int key, int under) {
            return new RecordWriter().u16(under).u16(key).u16(wraps++).toBytes();
        }
    }

    /** Any rings with one key in common, as forks and edits leave them. */
    @Provide
    Arbitrary<List<List<Integer>>> rings() {
        return Arbitraries.integers()
                .between(2, 7)
                .set()
                .ofMaxSize(KeyPlan.KEYS_MAX - 1)
                .flatMap(keys -> {
                    List<Integer> ring = new ArrayList<>(keys);
                    ring.add(1);
                    return Arbitraries.shuffle(ring);
                })
                .list()
                .ofMinSize(1)
                .ofMaxSize(5);
    }

    @Property
    void oneRotationEndsAnyForkAndAllAgentsShareAKeyAfterEachStep(@ForAll("rings") List<List<Integer>> rings) {
        Agents agents = new Agents(rings);
        Rotation rotation = new Rotation();
        for (int steps = 0; !rotation.isFinished(agents.tally()); steps++) {
            assertTrue(steps < 20, () -> "stuck at " + agents.rings);
            List<Integer> own = agents.rings.getFirst();
            KeyStep step = rotation.next(own);
            assertNotNull(step);
            step = step.kind() == Kind.ADD ? new KeyStep(Kind.ADD, FRESH) : step;
            if (agents.take(step) == null) {
                rotation.onAccepted(step);
            } else {
                assertNull(agents.take(Objects.requireNonNull(Rotation.repair(own, agents.tally()))));
            }
            agents.rings.forEach(ring -> assertTrue(!Collections.disjoint(ring, agents.rings.getFirst())));
        }
        assertEquals(Collections.nCopies(rings.size(), List.of(FRESH)), agents.rings);
    }

    @Test
    void aStepThatWouldCutOffAnAgentIsRefused() {
        Agents agents = new Agents(List.of(List.of(1, 2), List.of(1)));
        assertEquals(Refusal.CUTS_OFF, agents.take(new KeyStep(Kind.USE, 2)));
        assertEquals(Refusal.CUTS_OFF, agents.take(new KeyStep(Kind.REMOVE, 1)));
        assertEquals(Refusal.CUTS_OFF, new Agents(List.of(List.of(1))).take(new KeyStep(Kind.REMOVE, 1)));
    }

    @Test
    void aLostGroupBlocksTheRemovalOfAKeyButNotANewPrimary() {
        List<Integer> ring = List.of(1, 2);
        KeyPlanner planner = new KeyPlanner(ring, null, new KeyTally(List.of(ring), Extent.of(true, 1, 1)));
        assertNull(planner.refusal(new KeyStep(Kind.USE, 2)));
        assertEquals(Refusal.PARTIAL, planner.refusal(new KeyStep(Kind.REMOVE, 2)));
        assertEquals(Extent.PARTIAL, Extent.of(true, 2, 1));
    }

    @Test
    void aRepeatedRepairYieldsTheSamePlan() {
        List<List<Integer>> forked = List.of(List.of(1, 2), List.of(1, 3));
        Agents agents = new Agents(forked);
        assertNull(agents.take(new KeyStep(Kind.SHARE, 2)));
        KeyPlan first = agents.plan;
        Collections.copy(agents.rings, forked);
        assertNull(agents.take(new KeyStep(Kind.SHARE, 2)));
        assertEquals(first, agents.plan);
    }

    @Test
    void aRotationYieldsToALaterOne() {
        Rotation rotation = new Rotation();
        rotation.onAccepted(new KeyStep(Kind.ADD, 2));
        assertEquals(
                List.of(false, true),
                List.of(rotation.isSuperseded(List.of(1, 2, 3)), rotation.isSuperseded(List.of(1, 3))));
        rotation.onAccepted(new KeyStep(Kind.USE, 2));
        assertTrue(rotation.isSuperseded(List.of(3, 2, 1)));
    }
}
