package io.murmur.sim.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.operation.OperationResult.Verdict;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The judge accepts a true total, and catches one that is outdated, altered or unproven. */
class AggregateJudgeTest {
    private static final int BOUND = 10;
    private static final FactPlan FACTS = new FactPlan(0, 1, 0, false, 1);
    private static final Definition DEFINITION = new Definition(FactPlan.readingName(0), Shape.HISTOGRAM, false);

    private final OperationEvents events = new OperationEvents();
    private final Swarm swarm = GatherJudgeTest.swarm(FACTS, events);
    private final Truth truth = new Truth(swarm, BOUND, true);
    private final ReportedValues values = new ReportedValues(swarm, FACTS);
    private final Total total = gather();

    @AfterEach
    void close() {
        swarm.close();
    }

    private Total gather() {
        AggregateQuery query = new AggregateQuery(DEFINITION, 0);
        swarm.command(
                0,
                agent -> ((Hierarchy) agent.extension()).gather(swarm.nowNanos(), 1, query, Gather.WITHIN_NANOS_MAX));
        swarm.settle();
        IntStream.range(0, 5).forEach(_ -> swarm.advance());
        return (Total) ((GatherEvent.Completed<?>) events.drain().getFirst().event())
                .result()
                .answer();
    }

    private Verdict verdict(Total answer, long proven, long roundsLater) {
        Judgement judgement = new Judgement(true);
        var _ = new AggregateJudge(swarm, truth, values)
                .judge(new AggregateQuery(DEFINITION, proven), answer, swarm.rounds() + roundsLater, judgement);
        return judgement.verdict();
    }

    @Test
    void onlyASignedTotalWithTheRequestedProofIsExact() {
        assertEquals(Verdict.EXACT, verdict(total, 0, 0));
        assertEquals(Verdict.WRONG, verdict(total, swarm.population().id(5), 0));
        assertEquals(Verdict.WRONG, verdict(new Total(total.summary(), List.of(), null, null), 0, 0));
    }

    @Test
    void anOldValueMayCountOnlyWithinTheBound() {
        values.report(5, 99);
        assertEquals(Verdict.STALE, verdict(total, 0, BOUND + 1), "it is not published yet");
        values.poll((_, _) -> {});
        assertEquals(Verdict.STALE, verdict(total, 0, BOUND));
        assertEquals(Verdict.WRONG, verdict(total, 0, BOUND + 1));
    }

    @Test
    void aDeadAgentMayCountOnlyWithinTheBound() {
        swarm.crash(5);
        var _ = truth.update();
        assertEquals(Verdict.STALE, verdict(total, 0, BOUND));
        assertEquals(Verdict.WRONG, verdict(total, 0, BOUND + 1));
    }
}
