package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.check.Violation;
import io.murmur.sim.run.JobSummary;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.search.Search;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that live briefly cost the lasting ones nothing that lasts. */
class JobsScenarioTest {
    private static final String BATCH = "perRound: 5, from: 5, endAt: 60, killed: 1";
    private static final String ONE_BY_ONE = "perRound: 0.1, from: 5, to: 600, lifetimeRounds: 19, killed: 1";

    private static Scenario servers(String topology, String jobs) {
        return ScenarioReader.parse("test", "test.yaml", """
                agents: 3
                topology: %s
                fanout: 0
                timing: network
                roundsMax: 1300
                jobs: {%s}
                """.formatted(topology, jobs));
    }

    private static Result run(String topology, String jobs) {
        return Simulation.run(servers(topology, jobs), new Options(1, 1, 0), Progress.NONE);
    }

    @Test
    void serversKeepTheirLeaderWhenMostMembersAreKilledJobs() {
        Result result = run("hierarchical", BATCH);
        assertEquals(List.of(), result.violations());
        JobSummary jobs = Objects.requireNonNull(result.aftermath().jobs());
        assertEquals(List.of(5, 5, 0), List.of(jobs.started(), jobs.killed(), jobs.groupsLost()));
        assertEquals(0, jobs.leaderlessSeconds());
    }

    @ParameterizedTest
    @CsvSource({"flat", "hierarchical"})
    @Tag("thorough")
    void killedJobsDelayNoNewcomerAndAreForgotten(String topology) {
        assertEquals(List.of(), run(topology, ONE_BY_ONE).violations());
    }

    private static List<?> violationsInTinyGroups(int agents, long seed, String jobs) {
        return Search.findings(ScenarioReader.parse("test", "test.yaml", """
                agents: %d
                seed: %d
                bootstrap: resting
                topology: hierarchical
                fanout: 0
                roundsMax: 1200
                settings: {groupMax: 8}
                jobs: {%s, from: 10, lifetimeRounds: 10, adds: true}
                """.formatted(agents, seed, jobs)))
                .violations();
    }

    /** The jobs split five servers into one and four, and the one then merges the others. */
    @Test
    @Tag("thorough")
    void aMergeThatTakesTheQuorumOfTheTopCostsNoLeader() {
        assertEquals(
                List.of(),
                violationsInTinyGroups(5, 500_138, "perRound: 0.12, to: 109, lifetimeRoundsMax: 20, killed: 0.5"));
    }

    @Test
    @Tag("thorough")
    void sharesAreFoldedWhileGroupsKeepSplittingAndMerging() {
        assertEquals(List.of(), violationsInTinyGroups(6, 500_062, "perRound: 0.125, to: 409, killed: 1, apart: true"));
    }

    @Test
    @Tag("thorough")
    void membersThatAreCutOffAsTheirGroupMergesAreNotOmitted() {
        assertEquals(
                List.of(),
                Search.findings(ScenarioReader.parse("test", "test.yaml", """
                agents: 8
                seed: 504019
                timing: network
                bootstrap: resting
                topology: hierarchical
                fanout: 0
                roundsMax: 918
                settings: {groupMax: 8}
                workload: {from: 10, to: 31, keys: 20, deletes: 0.2, pauseRounds: 9}
                jobs: {perRound: 2.4, from: 10, to: 29, lifetimeRounds: 1, lifetimeRoundsMax: 2, endAt: 31, killed: 0.5}
                operations:
                  - {kind: members, at: [15, 40, 65, 90, 115]}
                  - {kind: members, at: 768, expect: {exact: true}}
                  - {kind: lookup, at: [15, 40, 65, 90, 115], service: job}
                faults:
                  - {kind: pause, from: 55, to: 85, share: 0.1}
                  - {kind: partition, from: 68, to: 168, share: 0.5, oneWay: true}
                expectations: {heldByAllLive: false, healthyWithinRounds: 600, omittedRoundsMax: 25, dataIsSafe: true}
                """)).violations());
    }

    @Test
    void theChecksCatchLastingJobs() {
        assertEquals(
                List.of("lasting agents keep their leaders", "jobs are forgotten"),
                run("hierarchical", BATCH + ", ephemeral: false").violations().stream()
                        .map(Violation::invariant)
                        .distinct()
                        .toList());
    }

    @Test
    @Tag("thorough")
    void theShrinkerRemovesJobs() {
        Scenario failing = servers("flat", BATCH + ", ephemeral: false");
        Scenario small = Shrinker.shrink(
                failing, each -> !Search.findings(each).violations().isEmpty(), () -> false);
        assertEquals(1, small.jobs().count());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "killed: 1 | give it perRound",
                "perRound: 1, to: 900 | jobs are checked until round 1801",
                "perRound: 1, to: 9, endAt: 9 | endAt must be after",
                "perRound: 100000, to: 1000000 | agents and jobs together"
            })
    void jobsThatCannotRunOrBeCheckedAreRefused(String jobs, String reason) {
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> servers("flat", jobs))
                .getMessage());
        assertTrue(message.contains(reason), message);
    }
}
