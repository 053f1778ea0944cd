package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.decide.BrokenRule;
import io.murmur.sim.decide.Liars;
import io.murmur.sim.decide.Lies;
import io.murmur.sim.decide.TimeSpan;
import io.murmur.sim.decide.UnstableNetwork;
import io.murmur.sim.decide.VotingPlan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotingScenarioReaderTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void readsEveryKey() {
        VotingPlan plan = VotingScenarioReader.parse("test.yaml", """
                agents: 20
                seed: 7
                liars:
                  - {kind: equivocate, count: 2}
                  - {kind: silent, share: 0.1, from: 2s, to: 8s}
                network: {loss: 0.2, latency: 400ms, cut: {from: 1.5s, to: 5s}, timely: 1m}
                crashes: 0.25
                breaks: [forgets-lock, low-quorum]
                """, null);
        assertEquals(
                new VotingPlan(
                        20,
                        List.of(
                                new Liars(Lies.EQUIVOCATE, 2, TimeSpan.ALWAYS),
                                new Liars(Lies.SILENT, 2, new TimeSpan(2 * SECOND, 8 * SECOND))),
                        new UnstableNetwork(0.2, 2 * SECOND / 5, new TimeSpan(3 * SECOND / 2, 5 * SECOND), 60 * SECOND),
                        0.25,
                        Set.of(BrokenRule.FORGETS_LOCK, BrokenRule.LOW_QUORUM),
                        7),
                plan);
    }

    /** A scenario can therefore start as the equivalent of a command line. */
    @Test
    void omittedKeysHaveTheCommandLineDefaults() {
        assertEquals(
                VotingPlan.of(10, 3, Lies.EQUIVOCATE, 1),
                VotingScenarioReader.parse("test.yaml", "liars: [{kind: equivocate, share: 0.3}]", 10));
    }

    @Test
    void aShareGrowsWithTheAgents() {
        String text = "{agents: 10, liars: [{kind: hide, share: 0.29}]}";
        assertEquals(2, VotingScenarioReader.parse("test.yaml", text, null).liars());
        assertEquals(29, VotingScenarioReader.parse("test.yaml", text, 100).liars());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | test.yaml:1:1: the scenario: expected at least one key | the file is empty",
                "lairs: [] | test.yaml:1:1: lairs: unknown | did you mean \"liars\"?",
                "agents: 1025 | test.yaml:1:9: agents: expected a whole number from 1 to 1024 | found \"1025\"",
                "liars: 3 | test.yaml:1:8: liars: expected a list | list",
                "liars: [{count: 3}] | liars[0]: expected a kind | equivocate, silent, hide, forge, replay",
                "liars: [{kind: slient}] | liars[0].kind: expected one of equivocate | did you mean \"silent\"?",
                "liars: [{kind: hide, count: 1, share: 0.1}] | liars[0]: expected either count or share | share",
                "liars: [{kind: hide, share: 0.01}] | liars[0]: expected a larger share | selects none of 10 agents",
                "liars: [{kind: equivocate, from: 1s}] | liars[0]: expected neither from nor to | throughout the run",
                "liars: [{kind: hide, from: 2s, to: 1s}] | invalid scenario | must end after it starts",
                "liars: [{kind: hide, count: 10}] | invalid scenario | leave no honest one",
                "network: {latency: 400} | network.latency: expected a duration such as 200ms | found \"400\"",
                "network: {timely: 11m} | network.timely: expected a duration | at most 10m",
                "network: {cut: {to: 11s}} | invalid scenario | must end before the network is timely",
                "{crashes: 0.1, network: {timely: 1s}} | invalid scenario | need at least 3 s",
                "breaks: forgets-lock | breaks: expected a list | list",
                "breaks: [forgets-locks] | breaks[0]: expected one of forgets-lock | did you mean \"forgets-lock\"?",
                "{crashes: 0, breaks: [forgets-votes]} | invalid scenario | has no effect unless a voter crashes",
                "breaks: [skips-signatures] | invalid scenario | has no effect unless a Byzantine voter forges",
            })
    void errorsNameThePositionAndTheExpectedValue(String text, String begin, String end) {
        String message = String.valueOf(
                assertThrows(ScenarioException.class, () -> VotingScenarioReader.parse("test.yaml", text, null)));
        assertTrue(message.contains(begin) && message.contains(end), message);
    }

    @Test
    void anUnknownNameListsTheBuiltInScenarios() {
        String message = String.valueOf(
                assertThrows(ScenarioException.class, () -> VotingScenarioReader.read("low-quorums", null)));
        assertTrue(message.contains("a-third-lies") && message.contains("low-quorum"), message);
    }
}
