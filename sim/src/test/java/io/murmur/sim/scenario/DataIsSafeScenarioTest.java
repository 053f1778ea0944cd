package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.state.Entry;
import io.murmur.sim.audit.ClientLog;
import io.murmur.sim.audit.DataAudit;
import io.murmur.sim.audit.Limit;
import io.murmur.sim.check.Removals;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.search.Findings;
import io.murmur.sim.search.Search;
import io.murmur.sim.signal.OperationTracer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The expectation {@code dataIsSafe} accepts the stated limits, and nothing else. */
@Tag("thorough")
class DataIsSafeScenarioTest {
    private static final String SHORT_RETENTION = "settings: {tombstoneMillis: 31000}\n";
    private static final String IDLE = "faults: [{kind: forget, at: 700}]\n";

    /** An agent returns when all its peers lie, and they stop before it can fetch anything. */
    private static final String MISLED = """
            settings: {pairKeys: true}
            faults:
              - {kind: crash, at: 120, region: b}
              - {kind: restart, at: 600, kept: true, staleSeeds: true}
              - {kind: lie, from: 590, to: 800, share: 1, behaviour: colluding}
              - {kind: crash, at: 799, region: a}
            """;

    private static Scenario scenario(String rest) {
        return ScenarioReader.parse("data", "data.yaml", """
                agents: 4
                bootstrap: resting
                roundsMax: 1500
                network: {regions: {names: [a, b], block: 3}}
                workload: {from: 5, to: 100, keys: 40, deletes: 0.5}
                expectations: {heldByAllLive: false, dataIsSafe: true}
                """ + rest);
    }

    private static List<Violation> run(String rest, Consumer<Swarm> afterRound) {
        RunObserver observer = new RunObserver() {
            @Override
            public EventSink open(int first, int count) {
                return EventSink.none();
            }

            @Override
            public void onRound(Swarm swarm) {
                afterRound.accept(swarm);
            }
        };
        OperationTracer none = OperationTracer.disabled((_, _) -> EventSink.none());
        return Simulation.run(scenario(rest), new Options(1, 1, 0), Progress.NONE, none, observer)
                .violations();
    }

    /** Audits a run as if it had another scenario, and as if no agent reported the values that it sets aside. */
    private static List<String> audit(String actual, String assumed) {
        List<DataAudit> audits = new ArrayList<>();
        run(actual, swarm -> {
            if (audits.isEmpty()) {
                audits.add(new DataAudit(scenario(assumed), swarm, new Removals(), new ClientLog()));
            }
            audits.getFirst()
                    .check(IntStream.range(0, swarm.capacity())
                            .filter(swarm::running)
                            .filter(swarm::honest));
        });
        return audits.getFirst().finish().stream().map(Violation::invariant).toList();
    }

    @Test
    void anAgentThatNeverCollectsFails() {
        assertEquals(List.of(), audit(SHORT_RETENTION + IDLE, SHORT_RETENTION));
        assertEquals(List.of("tombstones are collected"), audit(IDLE, SHORT_RETENTION));
    }

    @Test
    void aKeyThatReturnsWithoutAPartitionFails() {
        List<Entry> old = new ArrayList<>();
        List<Violation> found = run(
                SHORT_RETENTION + IDLE,
                swarm -> swarm.command(0, agent -> {
                    if (swarm.rounds() == 50) {
                        agent.state().trie().forEach(old::add);
                    } else if (swarm.rounds() == 699) {
                        agent.restore(swarm.nowNanos(), old);
                    }
                }));
        assertEquals(
                List.of("no deletion is undone"),
                found.stream().map(Violation::invariant).toList());
    }

    @Test
    void aLiarCanMakeAStaleAgentSaveValuesButNotLoseThem() {
        assertEquals(new Findings(List.of(), List.of(Limit.SET_ASIDE)), Search.findings(scenario(MISLED)));
        assertEquals(List.of("no write is lost"), audit(MISLED, MISLED));
    }
}
