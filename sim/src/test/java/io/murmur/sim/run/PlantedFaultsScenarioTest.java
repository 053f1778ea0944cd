package io.murmur.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.check.Bounds;
import io.murmur.sim.check.Checkers;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Sample;
import io.murmur.sim.check.SwarmView;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sample catches a violation of each invariant by 1,000 agents that are chosen independently of it. */
class PlantedFaultsScenarioTest {
    private static final int PLANTED = 1_000;
    private static final int GROUP = 100;

    private enum Plant {
        NONE(""),
        OLDER_VERSION("versions never go back"),
        UNSEALED_ENTRY("states hash to their roots"),
        OTHER_BYTES("equal roots mean equal states"),
        MISSED_WRITE("all agree when calm"),
        BURIED_PEER("the dead, and only the dead, are seen dead"),
        UNNOTICED_CRASH("the dead, and only the dead, are seen dead"),
        FLOOD("bounds hold"),
        SECOND_LEADER("at most one leader"),
        DROPPED_VALUE("only the deleted vanishes"),
        READY_TOO_SOON("ready means synchronised"),
        ANSWERS_TOO_SOON("ready means synchronised");

        final String invariant;

        Plant(String invariant) {
            this.invariant = invariant;
        }
    }

    @Test
    void aSampleCatchesEachPlant() {
        plantAmong(10_000);
    }

    @Test
    @Tag("campaign")
    void aSampleOfAMillionCatchesEachPlant() {
        Campaign.assumeHeap(8);
        plantAmong(1_000_000);
    }

    private static void plantAmong(int agents) {
        Random random = new Random(1);
        Map<String, IntStream> layouts = Map.of(
                "scattered",
                        IntStream.of(
                                random.ints(0, agents).distinct().limit(PLANTED).toArray()),
                "adjacent", IntStream.range(0, PLANTED).map(i -> agents / 3 + i),
                "groups",
                        random.ints(1, agents / GROUP)
                                .distinct()
                                .limit(PLANTED / GROUP)
                                .flatMap(group -> IntStream.range(group * GROUP, (group + 1) * GROUP)));
        Result result =
                Observed.run(ScenarioReader.read("tree-million").withAgents(agents), Options.End.HELD, swarm -> {
                    Sample sample = new Sample(agents, false, 0);
                    sample.start(swarm);
                    assertTrue(
                            IntStream.range(0, agents).filter(sample::contains).count() < agents / 25);
                    layouts.forEach((layout, indices) -> {
                        BitSet planted = indices.collect(BitSet::new, BitSet::set, BitSet::or);
                        for (Plant plant : Plant.values()) {
                            // nobody is left to notice the crash of a whole group
                            if (plant != Plant.UNNOTICED_CRASH || !layout.equals("groups")) {
                                List<String> found = violated(swarm, new Planted(swarm, sample, planted, plant));
                                assertTrue(
                                        plant == Plant.NONE ? found.isEmpty() : found.contains(plant.invariant),
                                        plant + ", " + layout + ": " + found);
                            }
                        }
                    });
                });
        assertEquals(1, result.coverage().rounds());
    }

    private static List<String> violated(Swarm swarm, Planted view) {
        Bounds bounds = Bounds.of(swarm.plan().settings(), swarm.capacity(), 0, false, false);
        boolean restarts = view.plant == Plant.READY_TOO_SOON || view.plant == Plant.ANSWERS_TOO_SOON;
        Checkers checkers = new Checkers(bounds, new Removals(), List.of(), restarts);
        checkers.start(view);
        for (view.step = 1; view.step <= 3; view.step++) {
            view.round += restarts ? 1 : bounds.deathRounds() + bounds.refutationRounds();
            checkers.check(view);
        }
        return checkers.violations().stream()
                .map(Violation::invariant)
                .distinct()
                .toList();
    }

    /** Shows a real swarm in which time passes, and some agents misbehave from the first step. */
    private static final class Planted extends SwarmView {
        private final BitSet planted;
        private final Plant plant;
        private final Entry written;
        private final Hasher hasher = new Hasher();
        int step;
        long round = 1;

        Planted(Swarm swarm, Sample sample, BitSet planted, Plant plant) {
            super(swarm, sample, () -> 0, () -> true);
            this.planted = planted;
            this.plant = plant;
            written = Objects.requireNonNull(swarm.agent(0))
                    .state()
                    .trie()
                    .iterator()
                    .next();
        }

        private boolean has(int agent, Plant kind) {
            return plant == kind && step > 0 && planted.get(agent);
        }

        /** Peers that start together are exempt, so only the first of a cluster's agents in each group restarts. */
        private boolean restarts(int agent) {
            return (has(agent, Plant.READY_TOO_SOON) || has(agent, Plant.ANSWERS_TOO_SOON))
                    && planted.nextSetBit(agent / GROUP * GROUP) == agent;
        }

        @Override
        public long round() {
            return round;
        }

        @Override
        public long calmRounds() {
            return round;
        }

        @Override
        public @Nullable State state(int agent) {
            if (has(agent, Plant.DROPPED_VALUE)
                    || restarts(agent)
                    || (plant == Plant.MISSED_WRITE && planted.get(agent))) {
                return State.of(List.of());
            }
            if (has(agent, Plant.OLDER_VERSION) || has(agent, Plant.UNSEALED_ENTRY)) {
                long version = written.version() + (plant == Plant.OLDER_VERSION ? -1 : 1);
                Origin origin = new Origin(version, written.owner(), Scope.SWARM);
                return State.of(List.of(Entry.put(origin, written.keyBytes(), new byte[1], hasher)));
            }
            return has(agent, Plant.OTHER_BYTES) ? State.of(List.of(written.sealed(new byte[1]))) : super.state(agent);
        }

        @Override
        public @Nullable Roster roster(int agent) {
            Roster roster = Objects.requireNonNull(super.roster(agent));
            return has(agent, Plant.BURIED_PEER)
                    ? roster.with(Objects.requireNonNull(roster.at(0)).with(Status.DEAD))
                    : roster;
        }

        @Override
        public boolean running(int agent) {
            return super.running(agent) && !has(agent, Plant.UNNOTICED_CRASH);
        }

        @Override
        public int sent(int agent) {
            return has(agent, Plant.FLOOD) ? Integer.MAX_VALUE : super.sent(agent);
        }

        @Override
        public List<Long> led(int agent) {
            return has(agent, Plant.SECOND_LEADER) ? List.of(group(agent)) : super.led(agent);
        }

        @Override
        public @Nullable Object process(int agent) {
            return restarts(agent) ? this : super.process(agent);
        }

        @Override
        public boolean isReady(int agent) {
            return super.isReady(agent) && !(restarts(agent) && (step == 1 || plant == Plant.ANSWERS_TOO_SOON));
        }

        @Override
        public boolean isSynchronised(int agent) {
            return isReady(agent);
        }

        @Override
        public int diskErasures(int agent) {
            return restarts(agent) && plant == Plant.ANSWERS_TOO_SOON ? 1 : 0;
        }
    }
}
