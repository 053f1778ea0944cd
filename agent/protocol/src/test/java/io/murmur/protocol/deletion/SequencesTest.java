package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs three agents through every short sequence of steps, reconnects them, and compares their values with those of one
 * map that has seen the same writes.
 */
class SequencesTest {
    private static final int AGENTS = 3;

    /** Each agent wrote one of these before the first step. A write or a deletion applies to all. */
    private static final List<String> KEYS = List.of("0", "1", "2");

    private static final String DELETED = "deleted";
    private static final Settings SETTINGS = TestSettings.withForget(RejoinTest.BRIEF, 10 * SECOND);

    private enum Action {
        WRITE,
        DELETE,
        CUT_OR_HEAL,
        STOP_OR_START,
        COLLECT
    }

    private record Step(Action action, int agent) {}

    private int rejoins;

    @Test
    void threeSteps() {
        runAll(3);
    }

    @Test
    @Tag("slow")
    void fourSteps() {
        runAll(4);
    }

    @Test
    @Tag("campaign")
    void fiveSteps() {
        runAll(5);
    }

    private void runAll(int length) {
        extend(List.of(), 0, length);
        assertTrue(rejoins > 0, "no agent was ever stale");
    }

    /** The agents are alike, so they first appear in the order of their numbers. */
    private void extend(List<Step> steps, int used, int length) {
        if (steps.size() == length) {
            rejoins += new Run(steps).check() ? 1 : 0;
            return;
        }
        for (Action action : Action.values()) {
            boolean ofAll = action == Action.COLLECT;
            for (int agent = 0; agent <= (ofAll ? 0 : Math.min(used, AGENTS - 1)); agent++) {
                List<Step> longer = new ArrayList<>(steps);
                longer.add(new Step(action, agent));
                extend(longer, ofAll ? used : Math.max(used, agent + 1), length);
            }
        }
    }

    private static final class Run {
        private final List<Step> steps;
        private final Swarm swarm = Swarm.of(AGENTS, SETTINGS, 1);
        private final boolean[] cut = new boolean[AGENTS];
        private final List<String> undeleted = new ArrayList<>();
        private String last = "initial";

        /** The last write of each agent that has had no peer since. */
        private final Map<Integer, String> offline = new HashMap<>();

        /** Those of them that were concurrent with a deletion that has been collected. They win over it. */
        private final Set<String> concurrent = new HashSet<>();

        Run(List<Step> steps) {
            this.steps = steps;
        }

        /** Returns whether an agent has rejoined. */
        boolean check() {
            IntStream.range(0, AGENTS).forEach(agent -> swarm.put(agent, KEYS.get(agent), last));
            swarm.network().only((from, to) -> !cut[from] && !cut[to]);
            swarm.run(SECOND);
            steps.forEach(this::take);
            Arrays.fill(cut, false);
            IntStream.range(0, AGENTS).filter(agent -> !swarm.runs(agent)).forEach(this::start);
            awaitAgreement();

            undeleted.forEach(key -> assertEquals("kept", RejoinTest.read(swarm, 0, key), steps::toString));
            for (String key : KEYS) {
                String value = Objects.requireNonNullElse(RejoinTest.read(swarm, 0, key), DELETED);
                assertTrue(value.equals(last) || concurrent.contains(value), () -> value + " after " + steps);
            }
            return swarm.history().count(CollectionEvent.Reconciled.class, _ -> true) > 0;
        }

        private void take(Step step) {
            int agent = step.agent;
            switch (step.action) {
                case WRITE, DELETE -> write(agent, step.action == Action.DELETE);
                case CUT_OR_HEAL -> cut[agent] = !cut[agent];
                case STOP_OR_START -> {
                    if (swarm.runs(agent)) {
                        swarm.crash(agent);
                    } else {
                        start(agent);
                    }
                }
                case COLLECT -> {
                    connected().forEach(each -> swarm.delete(each, "scratch"));
                    swarm.run(100 * SECOND);
                    if (last.equals(DELETED)) {
                        concurrent.addAll(offline.values());
                    }
                }
            }
            awaitAgreement();
        }

        private void write(int agent, boolean deletes) {
            if (!swarm.runs(agent)) {
                return;
            }
            concurrent.clear();
            last = deletes ? DELETED : "value " + undeleted.size();
            offline.put(agent, last);
            for (String key : KEYS) {
                assertInstanceOf(
                        Outcome.Written.class, deletes ? swarm.delete(agent, key) : swarm.put(agent, key, last));
            }
            undeleted.add("key " + undeleted.size());
            swarm.put(agent, undeleted.getLast(), "kept");
        }

        private void start(int agent) {
            swarm.reboot(agent, true, 0, 1, 2);
        }

        private List<Integer> connected() {
            return IntStream.range(0, AGENTS)
                    .filter(agent -> swarm.runs(agent) && !cut[agent])
                    .boxed()
                    .toList();
        }

        private void awaitAgreement() {
            List<Integer> connected = connected();
            SeedList seeds = SeedList.of(
                    IntStream.range(0, AGENTS).mapToObj(Swarm::address).toList());
            connected.forEach(each -> swarm.act(each, agent -> agent.seeds(swarm.nowNanos(), seeds)));
            assertTrue(
                    swarm.until(
                            () -> connected.stream()
                                            .map(each -> swarm.agent(each).state())
                                            .distinct()
                                            .count()
                                    <= 1,
                            120 * SECOND),
                    () -> "no agreement in " + steps);
            swarm.run(SECOND);
            if (connected.size() > 1) {
                connected.forEach(offline::remove);
            }
        }
    }
}
