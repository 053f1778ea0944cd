package io.murmur.sim.liar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.signal.OperationTracer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Liars follow their behaviour, and the checks notice when they succeed. */
class LiarsScenarioTest {
    private static final String TREE = "agents: 200\ntopology: hierarchical\nbootstrap: elected\nfanout: 0\n";

    @TempDir
    private Path directory = Path.of("");

    /** The liars of a run, and the events of its honest agents. */
    private static final class Observed implements RunObserver {
        final Set<Long> liars = new HashSet<>();
        final List<Event> events = new ArrayList<>();
        /** How often an honest agent applied an entry again, which it must have dropped in between. */
        long reapplied;

        private final Map<Integer, List<Event>> byAgent = new HashMap<>();

        @Override
        public EventSink open(int first, int count) {
            return (agent, _, event) ->
                    byAgent.computeIfAbsent(agent, _ -> new ArrayList<>()).add(event);
        }

        @Override
        public void onFinish(Swarm swarm) {
            for (int index = 0; index < swarm.capacity(); index++) {
                if (swarm.honest(index)) {
                    events.addAll(byAgent.getOrDefault(index, List.of()));
                    reapplied += countReapplied(byAgent.getOrDefault(index, List.of()));
                } else {
                    liars.add(swarm.population().id(index));
                }
            }
        }

        private static long countReapplied(List<Event> ofAgent) {
            Set<Entry> seen = new HashSet<>();
            return ofAgent.stream()
                    .filter(event -> event instanceof Event.EntryApplied applied && !seen.add(applied.entry()))
                    .count();
        }

        <T> Stream<T> all(Class<T> type) {
            return events.stream().filter(type::isInstance).map(type::cast);
        }
    }

    private final Observed observed = new Observed();

    private Scenario scenario(String text) throws IOException {
        return ScenarioReader.read(
                Files.writeString(directory.resolve("test.yaml"), text).toString());
    }

    private Result run(String text) throws IOException {
        OperationTracer none = OperationTracer.disabled((_, _) -> EventSink.none());
        return Simulation.run(scenario(text), new Options(1, 1, 0, Options.End.HELD), Progress.NONE, none, observed);
    }

    private static List<String> broken(Result result) {
        return result.violations().stream().map(Violation::invariant).distinct().toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "HIDING"})
    void aLiarThatWithholdsEntriesDeliversNoneButRespondsToProbes(Behaviour behaviour) throws IOException {
        Result result = run("""
                agents: 30
                workload: {from: 0, to: 30}
                faults: [{kind: lie, share: 0.34, behaviour: %s}]
                """.formatted(behaviour.name().toLowerCase(Locale.ROOT)));

        assertEquals(List.of(), result.violations());
        assertEquals(10, observed.liars.size());
        assertEquals(31 * 19, observed.all(Event.EntryApplied.class).count(), "all writers are honest");
        assertTrue(
                observed.all(Event.EntryApplied.class).noneMatch(applied -> observed.liars.contains(applied.from())));
        assertEquals(List.of(), observed.all(Event.MemberChanged.class).toList());
        assertEquals(
                behaviour == Behaviour.HIDING ? List.of(Event.Agreement.SAME) : List.of(),
                observed.all(Event.ExchangeCompleted.class)
                        .filter(exchange -> observed.liars.contains(exchange.peer()))
                        .map(Event.ExchangeCompleted::agreement)
                        .distinct()
                        .toList());
        assertTrue(result.elapsedRounds() < 40, "the run does not wait for lies that never end");
    }

    @Test
    void pairKeysRefuseAForgedSenderByTheTrueOne() throws IOException {
        Result result = run("""
                agents: 10
                settings: {pairKeys: true}
                faults: [{kind: lie, to: 10, count: 1, behaviour: forging}]
                """);

        assertEquals(List.of(), result.violations());
        for (Refusal reason : List.of(Refusal.IMPERSONATION, Refusal.FORGED_ENTRY)) {
            Stream<Refused> refusals = observed.all(Refused.class).filter(refused -> refused.reason() == reason);
            assertEquals(observed.liars, refusals.map(Refused::member).collect(Collectors.toSet()), reason.name());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'share: 1, of: leaders', 2",
        "'count: 5, of: relays', 5",
        "'share: 0.29, of: group', 29",
        "'share: 0.1', 20"
    })
    void theShareOfARoleIsExact(String selection, int liars) throws IOException {
        run(TREE + "faults: [{kind: lie, behaviour: silent, " + selection + "}]");
        assertEquals(liars, observed.liars.size());
    }

    @ParameterizedTest
    @CsvSource({"3", "6", "8"})
    void noNumberOfLiarsMakesAConnectedAgentDropAnEntry(int liars) throws IOException {
        assertFalse(broken(collude(liars)).contains("only the deleted vanishes"));
        assertEquals(0, observed.reapplied);
        assertEquals(0, observed.all(CollectionEvent.Reconciled.class).count());
    }

    private Result collude(int liars) throws IOException {
        return run("""
                agents: 9
                roundsMax: 250
                settings: {tombstoneMillis: 31000}
                faults:
                  - {kind: leave, at: 40, count: 9, inTurn: true} # authors would publish their entries again
                  - {kind: join, from: 10, perRound: 9}
                  - {kind: lie, from: 130, to: 250, count: %d, behaviour: colluding}
                """.formatted(liars));
    }

    @Test
    void aGroupThatSplitsOrLosesItsLeaderIsReported() throws IOException {
        Result result = run("""
                agents: 20
                topology: hierarchical
                bootstrap: elected
                settings: {groupMax: 20}
                faults: [{kind: crash, at: 1, share: 1, of: leaders}, {kind: join, from: 30, to: 34, perRound: 2}]
                expectations: {noGroupDivided: true, leaderlessRoundsMax: 2, groupsWithinRounds: 60}
                """);
        assertEquals(List.of("noGroupDivided", "leaderlessRoundsMax"), broken(result));
    }

    @Test
    @Tag("slow")
    void liarsActAlikeOnAnyNumberOfThreads() throws IOException {
        Scenario scenario = scenario(TREE + "roundsMax: 8\nfaults: [{kind: lie, to: 6, count: 2, behaviour: all}]");
        Result one = Simulation.run(scenario, new Options(1, 1, 0), Progress.NONE);
        Result two = Simulation.run(scenario, new Options(1, 2, 32), Progress.NONE);

        assertEquals(one.runHash(), two.runHash());
        assertEquals(one.violations(), two.violations());
    }
}
