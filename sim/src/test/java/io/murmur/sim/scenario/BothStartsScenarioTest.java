package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.facts.ServiceFact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.footprint.Footprint;
import io.murmur.sim.operation.OperationResult;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.signal.OperationTracer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A swarm that starts elected, with its facts in place, behaves as one that got there by itself. */
@Tag("slow")
class BothStartsScenarioTest {
    /** The rounds in which a formed tree elects, publishes, backs off, and declares itself whole. */
    private static final int SETTLED = 200;

    /** Describes every agent's place in the tree and its knowledge, at the end of a run. */
    private static final class Descriptions implements RunObserver {
        final List<String> agents = new ArrayList<>();

        @Override
        public EventSink open(int first, int count) {
            return EventSink.none();
        }

        @Override
        public void onFinish(Swarm swarm) {
            for (int index = 0; index < swarm.capacity(); index++) {
                Agent agent = Objects.requireNonNull(swarm.agent(index));
                Hierarchy tree = (Hierarchy) agent.extension();
                TreeView view = tree.view();
                agents.add(String.join(
                        "\n",
                        "entries " + agent.state().size() + ", roster "
                                + agent.roster().digest(),
                        "reach " + view.reach() + ", whole " + tree.allGroupsReachable(),
                        view.memberships().stream()
                                .map(Descriptions::role)
                                .toList()
                                .toString(),
                        view.tree().chain().stream()
                                .map(Descriptor::nodes)
                                .toList()
                                .toString(),
                        view.tree().directories().stream()
                                .map(Directory::toString)
                                .toList()
                                .toString(),
                        index % 50 == 0
                                ? tree.facts().members().stream()
                                        .map(Descriptions::facts)
                                        .toList()
                                        .toString()
                                : ""));
            }
        }

        private static String role(TreeView.GroupView role) {
            return List.of(
                            role.group(),
                            role.state(),
                            role.term(),
                            role.leader(),
                            role.led(),
                            role.deputies(),
                            role.members(),
                            role.summary().live())
                    .toString();
        }

        private static String facts(MemberFacts facts) {
            return facts.owner() + " " + new TreeMap<>(facts.tags())
                    + facts.services().stream().map(ServiceFact::name).toList();
        }
    }

    private static Result run(int agents, String bootstrap, int from, Descriptions described) {
        String text = """
        agents: %1$d
        topology: hierarchical
        bootstrap: %2$s
        fanout: 0
        roundsMax: 300
        facts: {tags: 2, tagValues: 10, services: 50}
        workload: {from: %4$d}
        operations:
          - {kind: measure, at: %3$d, rounds: 40}
          - {kind: members, at: %4$d, agent: 17, where: tag0=7, expect: {exact: true}}
          - {kind: lookup, at: %5$d, agent: 150, service: service3, expect: {exact: true}}
          - {kind: tally, at: %5$d, agent: 117, expect: {exact: true}}
          - {kind: count, at: %6$d, agent: 217, expect: {exact: true}}
        """.formatted(agents, bootstrap, from, from + 40, from + 45, from + 50);
        Result result = Simulation.run(
                ScenarioReader.parse(bootstrap, "test.yaml", text),
                new Options(1, 2, 0),
                Progress.NONE,
                OperationTracer.disabled((first, count) -> EventSink.none()),
                described);
        assertEquals(List.of(), result.violations(), bootstrap);
        return result;
    }

    private static void assertSameResults(int agents) {
        Descriptions formedAgents = new Descriptions();
        Descriptions electedAgents = new Descriptions();
        Result formed = run(agents, "known", SETTLED, formedAgents);
        Result elected = run(agents, "elected", 0, electedAgents);

        for (int index = 0; index < agents; index++) {
            assertEquals(formedAgents.agents.get(index), electedAgents.agents.get(index), "agent " + index);
        }
        assertEquals((double) formed.rounds().p100(), (double) elected.rounds().p100(), 1, "the rounds of a write");
        for (int i = 0; i < formed.operations().results().size(); i++) {
            OperationResult expected = formed.operations().results().get(i);
            OperationResult actual = elected.operations().results().get(i);
            assertEquals(expected.answer(), actual.answer());
            double share = expected.kind().equals("lookup") ? 0.3 : 0.1; // renewals depend on the time of day
            assertClose(expected.datagrams(), actual.datagrams(), share, "datagrams of " + expected.kind());
        }
        Footprint.Cost expected = formed.operations().footprints().getFirst().median();
        Footprint.Cost actual = elected.operations().footprints().getFirst().median();
        assertEquals(expected.entries(), actual.entries());
        assertClose(expected.bytesPerSecond(), actual.bytesPerSecond(), 0.05, "idle traffic");
        assertClose(expected.heapBytes(), actual.heapBytes(), 0.1, "heap");
    }

    private static void assertClose(long expected, long actual, double share, String what) {
        assertEquals((double) expected, (double) actual, share * expected, what);
    }

    @Test
    void bothStartsGiveTheSameResultsInThreeGroups() {
        assertSameResults(300);
    }

    /** Units of level 1 know only each other's group leaders, so they can find each other only through seeds. */
    @Test
    @Tag("campaign")
    void anElectedTreeReunitesAfterAllItsLeadersCrash() {
        Scenario scenario = ScenarioReader.parse("test", "test.yaml", """
        agents: 10100
        topology: hierarchical
        fanout: 0
        roundsMax: 420
        workload: {perRound: 0}
        faults: [{kind: crash, at: 15, share: 1, of: leaders}]
        expectations: {oneTreeWithinRounds: 400}
        """);
        Result result = Simulation.run(scenario, new Options(1, 2, 0, Options.End.HELD), Progress.NONE);
        assertEquals(List.of(), result.violations());
    }

    @Test
    @Tag("campaign")
    void bothStartsGiveTheSameResultsAtTenThousandAgents() {
        assertSameResults(Integer.getInteger("agents", 10_000));
    }
}
