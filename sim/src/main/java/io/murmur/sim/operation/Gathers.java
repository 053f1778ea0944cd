package io.murmur.sim.operation;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.agent.FlatSwarm;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.SignedQuery;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Operation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts gathers, and finishes their runs with the {@link GatherJudge}'s verdict. */
final class Gathers {
    private static final long KEY_TALLY_NANOS = 3_000 * NANOS_PER_MILLI;

    private final Swarm swarm;
    private final Truth truth;
    private final GatherJudge judge;
    private final Map<Long, Pending> pending = new HashMap<>();

    /** The tallies that commands have started, and their results once they arrive. */
    private final Map<Long, @Nullable KeyTally> keyTallies = new HashMap<>();

    private long numbers;

    /** A gather without a result. {@code holders} had the entry that it counts when it started. */
    private record Pending(Run run, BitSet holders) {}

    Gathers(Swarm swarm, Truth truth, GatherJudge judge) {
        this.truth = truth;
        this.swarm = swarm;
        this.judge = judge;
        this.numbers = swarm.age() << Integer.SIZE; // unlike those of an earlier scenario
    }

    /**
     * Starts a gather.
     *
     * @param firstWrite the entry whose holders are counted; null if nothing has been written
     * @param other the index of a random live agent, or -1
     */
    Run start(Operation.Gather operation, Run.Start start, @Nullable Entry firstWrite, int other) {
        Run run = describe(operation, start);
        GatherQuery<?> query = query(operation, start, firstWrite, other);
        if (query == null) {
            run.finish(Verdict.ABANDONED, 0, "nothing has been written");
            return run;
        }
        long number = ++numbers;
        pending.put(number, new Pending(run, query instanceof HolderQuery held ? judge.holders(held) : new BitSet()));
        if (start.agent() >= 0) {
            ask(start.agent(), number, query, operation.deadlineMillis() * NANOS_PER_MILLI);
        }
        return run;
    }

    private void ask(int index, long number, GatherQuery<?> query, long withinNanos) {
        swarm.command(index, agent -> {
            if (agent.extension() instanceof Hierarchy tree) {
                tree.gather(swarm.nowNanos(), number, query, withinNanos);
            } else {
                complete(index, number, query, answerAlone(agent, query));
            }
        });
    }

    /** Starts a tally for a command at a running agent, and returns its number. */
    long startKeyTally(int agent) {
        keyTallies.put(++numbers, null);
        ask(agent, numbers, KeyTally.query(), KEY_TALLY_NANOS);
        return numbers;
    }

    /** Returns the result of such a tally once, or null if there is none yet. */
    @Nullable
    KeyTally takeKeyTally(long number) {
        return keyTallies.get(number) == null ? null : keyTallies.remove(number);
    }

    private KeyTally keyTally(int index, Page<?> page, Gathered<?> result) {
        int lost = Objects.requireNonNull(swarm.agent(index)).extension() instanceof Hierarchy tree
                ? tree.view().lost().size()
                : 0;
        int missing =
                result.outcome() == Gathered.Outcome.PARTIAL ? result.coverage().missingGroups() : 0;
        return new KeyTally(
                page.rows().stream()
                        .map(row -> KeyTally.ring((TallyQuery.Row) row))
                        .toList(),
                KeyTally.Extent.of(result.partial(), missing, lost));
    }

    /** In a flat swarm an agent answers from its own roster and state, as its host does. */
    private <A> Gathered<A> answerAlone(Agent agent, GatherQuery<A> query) {
        Facts facts = new FactIndex(ValueInterner.NONE).current(agent.state());
        A answer = query.answer(new GroupState(0, agent.roster(), facts, agent.state()));
        int agents = agent.roster().live();
        truth.doubtDead(agent.roster());
        if (query instanceof SignedQuery<A> signed) {
            answer = ((FlatSwarm) agent.extension()).sign(swarm.nowNanos(), signed, answer, agents);
        }
        boolean awaits =
                agent.awaited().stream().anyMatch(member -> agent.roster().find(member.id()) == null);
        return new Gathered<>(
                answer, Coverage.ofGroup(agents), awaits ? Gathered.Outcome.PARTIAL : Gathered.Outcome.WHOLE, 0);
    }

    private static Run describe(Operation.Gather operation, Run.Start start) {
        return switch (operation) {
            case Operation.Members members -> run("members", members.where(), operation, start);
            case Operation.Choose choose -> run("choose", choose.count() + " " + choose.where(), operation, start);
            case Operation.Count _ -> run("count", "", operation, start);
            case Operation.Aggregate aggregate ->
                run("aggregate", FactPlan.readingName(aggregate.reading()) + " " + aggregate.with(), operation, start);
            case Operation.Tally _ -> run("tally", "", operation, start);
        };
    }

    private static Run run(String kind, String what, Operation.Gather operation, Run.Start start) {
        return new Run(kind, what.strip(), start, Family.GATHER, operation.expect());
    }

    private @Nullable GatherQuery<?> query(
            Operation.Gather operation, Run.Start start, @Nullable Entry write, int other) {
        return switch (operation) {
            case Operation.Members members -> new MemberQuery(filter(members.where()), 0, members.limit());
            case Operation.Choose choose ->
                new BestQuery(
                        filter(choose.where()),
                        choose.criteria().request(choose.count(), false, "task-" + start.round()));
            case Operation.Count _ -> write == null ? null : new HolderQuery(write.key(), write.version());
            case Operation.Aggregate aggregate ->
                new AggregateQuery(
                        new Definition(FactPlan.readingName(aggregate.reading()), aggregate.with(), false),
                        aggregate.proof() && other >= 0 ? swarm.population().id(other) : 0);
            case Operation.Tally _ -> KeyTally.query();
        };
    }

    private static MemberFilter filter(String where) {
        return MemberFilter.live(Zone.NONE, where.isEmpty() ? List.of() : Where.parseAll(where));
    }

    /** Finishes the run of a gather, unless the kernel started it for its own purposes. */
    void complete(int agent, GatherEvent.Completed<?> event) {
        complete(agent, event.number(), event.query(), event.result());
    }

    private void complete(int agent, long number, GatherQuery<?> query, Gathered<?> result) {
        if (query instanceof TallyQuery && keyTallies.containsKey(number)) {
            keyTallies.put(number, keyTally(agent, (Page<?>) result.answer(), result));
        }
        Pending asked = pending.get(number);
        if (asked == null || asked.run.agent != agent || !asked.run.isOpen()) {
            return;
        }
        pending.remove(number);
        Judgement judgement = new Judgement(!result.partial());
        String answer = judge.judge(query, result, asked.run.round, asked.holders, judgement);
        asked.run.finish(judgement.verdict(), result.durationNanos(), answer + coverage(result) + judgement.faults());
    }

    private static String coverage(Gathered<?> result) {
        return describe(result.coverage())
                + switch (result.outcome()) {
                    case WHOLE, PARTIAL -> "";
                    case CUT_OFF, THROTTLED, TOO_LARGE ->
                        ", " + result.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                };
    }

    /** Returns whom an answer covers, as the end of a sentence. */
    static String describe(Coverage covered) {
        return String.format(Locale.ROOT, "; covers %,d agents in %,d group", covered.agents(), covered.groups())
                + (covered.groups() == 1 ? "" : "s")
                + (covered.missingGroups() > 0 ? ", missing groups: " + covered.missingGroups() : "")
                + (covered.missingAgents() > 0 ? ", missing agents: " + covered.missingAgents() : "")
                + (covered.changing() ? ", tree changing" : "");
    }
}
