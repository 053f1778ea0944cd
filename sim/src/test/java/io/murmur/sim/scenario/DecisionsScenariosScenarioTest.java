package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.decide.DecisionsPlan;
import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.DecisionsRun;
import io.murmur.sim.decide.TroubleKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each question gets exactly one result among whole agents under operational faults. */
@Tag("slow")
class DecisionsScenariosScenarioTest {
    private static final int CAMPAIGN_RUNS = Campaign.runs(10_000);
    private static final int TIMINGS = 6;

    static List<String> ready() {
        return DecisionsScenarioReader.READY;
    }

    private static List<DecisionsResult> assertAllPass(String name, int seeds) {
        return assertAllPass(name, LongStream.rangeClosed(1, seeds));
    }

    private static List<DecisionsResult> assertAllPass(String name, LongStream seeds) {
        DecisionsPlan plan = Objects.requireNonNull(DecisionsScenarioReader.read(name, null));
        List<DecisionsResult> results = seeds.parallel()
                .mapToObj(seed -> DecisionsRun.of(plan.withSeed(seed)))
                .toList();
        List<String> failures = results.stream()
                .filter(result -> !result.isPassed())
                .map(result -> "--seed " + result.plan().seed() + ": " + result.why())
                .toList();
        assertEquals(List.of(), failures, "replay: ./murmur sim decide --scenario " + name + " --seed ...");
        return results;
    }

    /** Repeats a seed's troubles with other latencies and losses, since only some of them expose a rare fault. */
    private static void assertPassesWithOtherTimings(long seed) {
        DecisionsPlan drawn =
                assertAllPass("mixed-troubles", LongStream.of(seed)).getFirst().plan();
        for (int timing = 1; timing <= TIMINGS; timing++) {
            assertEquals(
                    List.of(),
                    DecisionsRun.of(drawn.withSeed(timing)).violations(),
                    "the troubles of seed " + seed + ", timing " + timing);
        }
    }

    private static DecisionsResult run(String scenario) {
        return DecisionsRun.of(Objects.requireNonNull(DecisionsScenarioReader.parse("mine.yaml", scenario, null)));
    }

    @ParameterizedTest
    @MethodSource("ready")
    void everyQuestionGetsOneResult(String name) {
        DecisionsResult result = assertAllPass(name, 1).getFirst();
        assertTrue(result.results() > 1, result::why);
    }

    @Tag("slow")
    @Test
    void everyQuestionGetsOneResultUnderMixedTroubles() {
        List<DecisionsResult> results = assertAllPass("mixed-troubles", 84);
        assertEquals(
                EnumSet.allOf(TroubleKind.class),
                results.stream().flatMap(result -> result.troubles().stream()).collect(Collectors.toSet()));
    }

    /** Clock repair drops a question or an epoch, or an author is many blocks behind or on a fork. */
    @Tag("slow")
    @Test
    void noQuestionIsLeftOpenInRareOverlapsOfTroubles() {
        LongStream.of(149, 542, 937, 1_046, 1_445, 2_144, 2_822)
                .forEach(DecisionsScenariosScenarioTest::assertPassesWithOtherTimings);
    }

    @Tag("slow")
    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            9630 | a voter restarts in a later round than the others
            3800 | one voter holds a late question
            8474 | only observers hold a late question
            1444 | the agents that know the new voters are restored or lost
            5758 | the only agent that knows the new voters is restored
            """)
    void noQuestionIsLeftOpenWhen(long seed, String trouble) {
        assertPassesWithOtherTimings(seed);
    }

    @Tag("campaign")
    @Timeout(3_600)
    @Test
    void everyQuestionGetsOneResultForManySeeds() {
        assertAllPass("mixed-troubles", CAMPAIGN_RUNS);
    }

    @Tag("campaign")
    @Test
    void everyQuestionGetsOneResultInATree() {
        assertAllPass("mixed-troubles-in-a-tree", CAMPAIGN_RUNS / 100);
    }

    @Test
    void aVoterThatIsDownLosesWeightUnderFactors() {
        Map<String, Double> weights =
                assertAllPass("weight-factors", 1).getFirst().weights();
        assertEquals(7, weights.size());
        // with a few turns to propose, the lowest share of the others is 13.5 to 15 %, depending on the seed
        weights.forEach(
                (voter, percent) -> assertTrue(voter.equals("v6") ? percent < 10 : percent > 13, weights::toString));
    }

    @Test
    void votersBehindNatNeedARelay() {
        String withoutRelays =
                "{agents: 10, nat: %d, questions: [{at: 1s}], faults: [{kind: crash, agents: [v0, v1, v2]}]}";
        assertEquals(List.of(), run(withoutRelays.formatted(0)).violations());
        assertEquals(0, run(withoutRelays.formatted(1)).results());
    }

    @Test
    void overloadedVotersDecideLater() {
        String loaded = "faults: [{kind: load, agents: voters, share: %s}]";
        DecisionsResult fast = run(loaded.formatted("0"));
        DecisionsResult slow = run(loaded.formatted("0.995"));
        assertEquals(List.of(), slow.violations());
        assertTrue(slow.seconds() > fast.seconds(), () -> slow.seconds() + " s against " + fast.seconds());
    }

    /** No protocol survives this, so it shows that the checker detects a second result. */
    @Test
    void aSecondResultIsFoundIfAllAgentsLoseTheFirst() {
        DecisionsResult result = run("""
                questions: [{answerAfter: 2s, until: 5s}]
                faults: [{kind: restore, agents: all, copy: 1s, from: 4s, to: 6s}]
                """);
        assertTrue(result.why().contains("has two results: DECIDED 1 in block 0"), result::why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{kind: crash, agents: v4}]                              | one of all, voters, observers, v0
            faults: [{kind: crash}]                                          | expected agents
            faults: [{kind: partition, agents: v0}]                          | expected to
            faults: [{kind: restore, agents: v0, copy: 2s, from: 1s, to: 3s}] | no later than from
            faults: [{kind: crash, agents: v0, from: 5s, to: 1s}]            | 1:10: faults[0]: a period must end
            faults: [{kind: load, agents: v0, share: 1}]                     | a share below 1
            faults: [{kind: fork, agents: v0, from: 1s, to: 3s}]             | needs an earlier replace
            {observers: 0, faults: [{kind: replace, agents: observers}]}     | there are no observers
            {troubles: all, observers: 1}                                    | need 4 observers
            {troubles: all, blocksKept: 2}                                   | at least 5 blocks
            {questions: [{}], liars: []}                                     | liars: unknown, expected one of
            """)
    void rejectsAnInvalidScenario(String scenario, String message) {
        String error = String.valueOf(
                assertThrows(ScenarioException.class, () -> run(scenario)).getMessage());
        assertTrue(error.startsWith("mine.yaml:") && error.contains(message), error);
    }
}
