package io.murmur.sim.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The judge accepts true answers, allows for recent changes, and catches a part that is called the whole. */
class GatherJudgeTest {
    static final int AGENTS = 200;
    private static final int BOUND = 10;
    private static final FactPlan FACTS = new FactPlan(1, 2, 0, false, 0);
    private static final MemberFilter FILTER = MemberFilter.live(Zone.NONE, Where.parseAll("tag0=1"));

    private final Swarm swarm = swarm(FACTS);
    private final Truth truth = new Truth(swarm, BOUND, true);
    private final GatherJudge judge = new GatherJudge(swarm, truth, new FactPublisher(swarm, FACTS));
    private final List<Member> matching = members("1");

    /** Returns two groups with these facts in place. */
    static Swarm swarm(FactPlan facts) {
        return swarm(facts, (first, count) -> EventSink.none());
    }

    static Swarm swarm(FactPlan facts, EventSink.Factory sinks) {
        Scenario tree = Scenario.update(AGENTS, 0, TimingKind.LOCKSTEP, 0).withBootstrap(Bootstrap.ELECTED);
        Plan plan = new Plan(
                AGENTS,
                AGENTS,
                tree.settings(),
                tree.hierarchy(),
                tree.timing(),
                1,
                1,
                AGENTS,
                tree.network().conditions(1),
                Plan.Start.AT_REST,
                facts,
                0,
                MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null);
        return new Swarm(plan, sinks);
    }

    @AfterEach
    void close() {
        swarm.close();
    }

    private List<Member> members(String tag) {
        return IntStream.range(0, AGENTS)
                .filter(index -> tag.equals(FACTS.tagsOf(1, index).get("tag0")))
                .mapToObj(index -> swarm.population().member(index, 0))
                .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
                .toList();
    }

    private <A> Verdict verdict(GatherQuery<A> query, A answer, int covered, boolean whole, long asked) {
        Gathered.Outcome outcome = whole ? Gathered.Outcome.WHOLE : Gathered.Outcome.PARTIAL;
        Judgement judgement = new Judgement(whole);
        Gathered<A> result = new Gathered<>(answer, Coverage.ofGroup(covered), outcome, 0);
        var _ = judge.judge(query, result, asked, new BitSet(), judgement);
        return judgement.verdict();
    }

    private Verdict listing(List<Member> rows, int count, int covered, boolean whole, long asked) {
        List<MemberQuery.Row> listed = rows.stream()
                .map(member -> new MemberQuery.Row(member, 1, Map.of(), List.of()))
                .toList();
        return verdict(new MemberQuery(FILTER, 0, 5), new Page<>(listed, true, count, count), covered, whole, asked);
    }

    @Test
    void theTrueAnswerIsExact() {
        assertEquals(Verdict.EXACT, listing(matching.subList(0, 5), matching.size(), AGENTS, true, 0));
    }

    @Test
    void anAnswerThatLacksALiveAgentIsWrongUnlessItIsMarkedPartial() {
        List<Member> first = matching.subList(0, 5);
        assertEquals(Verdict.WRONG, listing(matching.subList(1, 6), matching.size(), AGENTS, true, 0));
        assertEquals(Verdict.WRONG, listing(first, matching.size() - 1, AGENTS, true, 0));
        assertEquals(Verdict.WRONG, listing(first, matching.size(), AGENTS - 1, true, 0));
        assertEquals(Verdict.PARTIAL, listing(matching.subList(1, 6), matching.size() - 1, AGENTS - 1, false, 0));
    }

    @Test
    void evenAPartialAnswerMustNotInventAgents() {
        assertEquals(Verdict.WRONG, listing(members("0").subList(0, 1), 1, 100, false, 0));
        assertEquals(Verdict.WRONG, listing(matching.subList(0, 5), matching.size(), AGENTS + 1, false, 0));
        assertEquals(Verdict.WRONG, verdict(new HolderQuery(Hash.ZERO, 1), 1, AGENTS, false, 0));
    }

    @Test
    void aDeadAgentMayBeListedOnlyWithinTheBound() {
        swarm.crash(Population.indexOf(matching.getFirst().address()));
        var _ = truth.update();
        assertEquals(Verdict.STALE, listing(matching.subList(0, 5), matching.size(), AGENTS, true, BOUND));
        assertEquals(Verdict.WRONG, listing(matching.subList(0, 5), matching.size(), AGENTS, true, BOUND + 1));
        assertEquals(Verdict.EXACT, listing(matching.subList(1, 6), matching.size() - 1, AGENTS - 1, true, BOUND + 1));
    }

    @Test
    void anAgentThatItsGroupTakesForDeadMayBeMissing() {
        truth.declared(Population.indexOf(matching.getFirst().address()), true);
        assertEquals(Verdict.STALE, listing(matching.subList(1, 6), matching.size() - 1, AGENTS - 1, true, 0));
    }

    @Test
    void aChoiceMustBeTheBestOfTheWholeSwarm() {
        BestQuery query = new BestQuery(FILTER, new SelectionRequest(3, Map.of(), false, "task"));
        var best = AgentSelector.of(matching, id -> null, query.request());
        List<Member> others = matching.stream()
                .filter(member -> !member.equals(best.get(1).member()))
                .toList();
        var worse = AgentSelector.of(others, id -> null, query.request());
        assertEquals(Verdict.EXACT, verdict(query, new BestQuery.Best(best, matching.size()), AGENTS, true, 0));
        assertEquals(Verdict.WRONG, verdict(query, new BestQuery.Best(worse, matching.size()), AGENTS, true, 0));
    }
}
