package io.murmur.sim.operation;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.aggregate.publish.PublishedTotal;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Family;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Defines published aggregates, and judges each result that reaches the defining agent until all hold the exact one. */
final class Publications {
    private final Swarm swarm;
    private final Truth truth;
    private final GatherJudge judge;
    private final Hasher hasher = new Hasher();
    private final List<Awaited> awaited = new ArrayList<>();

    private static final class Awaited {
        final Run run;
        final Definition definition;
        /** The last result that was judged. */
        @Nullable
        Entry judged;
        /** That result in words if it is exact, and otherwise null. */
        @Nullable
        String exact;

        Awaited(Run run, Definition definition) {
            this.run = run;
            this.definition = definition;
        }
    }

    Publications(Swarm swarm, Truth truth, GatherJudge judge) {
        this.swarm = swarm;
        this.truth = truth;
        this.judge = judge;
    }

    Run start(Operation.Publish operation, Run.Start start) {
        Definition definition = new Definition(FactPlan.readingName(operation.reading()), operation.with(), true);
        Run run = new Run(
                "publish", definition.name() + " " + definition.shape(), start, Family.GATHER, operation.expect());
        awaited.add(new Awaited(run, definition));
        return run;
    }

    /** Writes the definitions that are missing. Returns whether there were any. */
    boolean define() {
        boolean any = false;
        for (Awaited each : awaited) {
            Definition definition = each.definition;
            if (truth.isLive(each.run.agent)
                    && !definition.equals(Definition.find(state(each.run.agent), definition.name(), hasher))) {
                var _ = swarm.write(
                        each.run.agent,
                        new EntryDraft(definition.key(), new EntryDraft.Value(definition.value()), Scope.SWARM));
                any = true;
            }
        }
        return any;
    }

    /** Runs after each round. */
    void check() {
        awaited.removeIf(each -> !each.run.isOpen() || !truth.isLive(each.run.agent));
        for (Awaited each : awaited) {
            Entry entry = state(each.run.agent)
                    .get(
                            Scope.SWARM,
                            AggregateKey.RESULT.of(each.definition.name()).toArray(),
                            hasher);
            if (entry != null && !entry.equals(each.judged)) {
                each.judged = entry;
                judge(each);
            }
            if (entry != null && each.exact != null && isEverywhere(entry)) {
                each.run.finish(Verdict.EXACT, swarm.nowNanos() - each.run.startNanos, each.exact);
            }
        }
    }

    private void judge(Awaited each) {
        long nowMillis = swarm.nowNanos() / NANOS_PER_MILLI;
        PublishedTotal found = PublishedTotal.find(state(each.run.agent), each.definition, nowMillis, hasher);
        each.exact = null;
        if (found == null) {
            return;
        }
        long ageRounds = Math.ceilDiv(
                found.ageMillis(nowMillis) * NANOS_PER_MILLI,
                swarm.plan().settings().gossip().intervalNanos());
        Gathered<Total> result = new Gathered<>(found.total(), found.coverage(), found.outcome(), 0);
        Judgement judgement = new Judgement(!result.partial());
        String answer = judge.judge(
                        new AggregateQuery(each.definition, 0),
                        result,
                        swarm.rounds() - ageRounds,
                        new BitSet(),
                        judgement)
                + Gathers.describe(found.coverage());
        if (judgement.verdict() == Verdict.WRONG) {
            each.run.finish(Verdict.WRONG, swarm.nowNanos() - each.run.startNanos, answer + judgement.faults());
        }
        each.exact = judgement.verdict() == Verdict.EXACT ? answer : null;
    }

    private boolean isEverywhere(Entry entry) {
        return IntStream.range(0, truth.capacity())
                .filter(truth::isLive)
                .allMatch(agent -> entry.equals(state(agent).get(entry.key())));
    }

    private State state(int agent) {
        return Objects.requireNonNull(swarm.agent(agent)).state();
    }
}
