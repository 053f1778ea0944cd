package io.murmur.sim.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.state.State;
import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.check.Coverage;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verdicts overlook what loss causes for a moment, but never one agent that is stuck. */
class VerdictsScenarioTest {
    private static final int STUCK = 1_234;

    private static Scenario recovering(int agents) {
        return ScenarioReader.read("million-recovers").withAgents(agents);
    }

    @Test
    void aTreeRecoversUnderLoss() {
        assertRecovers(2_000);
    }

    @Test
    @Tag("campaign")
    void aMillionRecoversUnderLoss() {
        Campaign.assumeHeap(13);
        Coverage.Parts sample =
                Objects.requireNonNull(assertRecovers(1_000_000).coverage().sample());
        assertTrue(sample.leaders() > 10_900 && sample.touchedByFaults() > 11_000, sample::toString);
    }

    private static Result assertRecovers(int agents) {
        Result result = Observed.run(recovering(agents), Options.End.HELD, _ -> {});
        assertEquals(List.of(), result.violations());
        TimeCutOff cutOff = Objects.requireNonNull(result.aftermath().cutOff());
        assertTrue(cutOff.share() > 0 && cutOff.share() < cutOff.peak() && cutOff.overstated(), cutOff::toString);
        return result;
    }

    @Test
    @Tag("thorough")
    void oneStuckAgentFailsRecoveryAndIsNamed() {
        assertNamed(2_000);
    }

    @Test
    @Tag("campaign")
    void oneStuckAgentOfAMillionIsNamed() {
        Campaign.assumeHeap(13);
        assertNamed(1_000_000);
    }

    /** Without the stuck agent, the swarm recovers in fewer rounds than this run has. */
    private static void assertNamed(int agents) {
        Scenario scenario = recovering(agents);
        Result result = Observed.run(scenario.withFaults(scenario.faults(), 80), Options.End.HELD, swarm -> {
            if (swarm.rounds() == 13) {
                swarm.pause(STUCK, true);
            }
        });
        assertTrue(
                result.violations().stream()
                        .anyMatch(each -> each.invariant().equals(Recovery.RECOVERED)
                                && each.what().contains("such as agent " + STUCK)),
                result.violations()::toString);
    }

    @Test
    void onlyFewAndChangingSymptomsOfLossPassAndOnlyInALargeLossySwarm() {
        Scenario calm = ScenarioReader.read("tree-million").withAgents(2_000);
        Observed.run(calm, Options.End.HELD, swarm -> {
            int[] round = {0};
            Symptom changing = Symptom.ofLoss("late", () -> IntStream.of(round[0]));
            Symptom stuck = Symptom.ofLoss("late", () -> IntStream.of(round[0], STUCK));
            Symptom many = Symptom.ofLoss("late", () -> IntStream.range(21 * round[0], 21 * round[0] + 21));
            List<Verdict> verdicts = List.of(
                    new Verdict(recovering(2_000), swarm, () -> List.of(changing)),
                    new Verdict(recovering(2_000), swarm, () -> List.of(stuck)),
                    new Verdict(recovering(2_000), swarm, () -> List.of(many)),
                    new Verdict(recovering(2_000), swarm, () -> List.of(Symptom.of("lost", changing.agents()))),
                    new Verdict(recovering(1_000), swarm, () -> List.of(changing)),
                    new Verdict(calm, swarm, () -> List.of(changing)));
            for (; round[0] < 30; round[0]++) {
                assertEquals(
                        List.of(round[0] > 0, false, false, false, false, false),
                        verdicts.stream().map(Verdict::check).toList());
                assertEquals(round[0] < 25, verdicts.get(1).isTolerable());
            }
            assertEquals("late: 2, such as agent " + STUCK, verdicts.get(1).describe());
        });
    }

    @Test
    @Tag("thorough")
    void aTreeIsHealthyUnderLastingLoss() {
        Map<String, String> changes =
                Map.of("agents", "3000", "roundsMax", "300", "expectations.healthyWithinRounds", "250");
        assertEquals(
                List.of(),
                Observed.run(ScenarioReader.read("million-recovers", changes), Options.End.HELD, _ -> {})
                        .violations());
    }

    @Test
    void anInvariantThatBreaksDuringRecoveryIsReported() {
        Scenario scenario = ScenarioReader.read("tree-leaders-crash", Map.of("roundsMax", "18"));
        Result result = Observed.run(scenario, Options.End.QUIET, swarm -> {
            if (swarm.rounds() == 17) {
                swarm.command(7, VerdictsScenarioTest::dropEntries);
                swarm.pause(7, true);
            }
        });
        assertTrue(result.elapsedRounds() < 17);
        assertEquals(18, result.coverage().rounds());
        assertTrue(
                result.violations().stream().anyMatch(each -> each.invariant().equals("only the deleted vanishes")),
                result.violations()::toString);
        assertTrue(Objects.requireNonNull(result.aftermath().unrecovered()).contains("such as agent"));
    }

    /** No input makes a kernel do this. */
    private static void dropEntries(Agent agent) {
        try {
            Field local = Agent.class.getDeclaredField("local");
            local.setAccessible(true);
            ((MutableContext) local.get(agent)).state(State.of(List.of()));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot reach the agent's state", e);
        }
    }
}
