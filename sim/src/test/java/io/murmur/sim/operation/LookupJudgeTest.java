package io.murmur.sim.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.query.index.Lookup;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.index.LookupStatus.Freshness;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.operation.OperationResult.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The judge catches a dead instance after its bound, and a missing one in a list that is called whole. */
class LookupJudgeTest {
    private static final int AGENTS = GatherJudgeTest.AGENTS;
    private static final int BOUND = 10;
    private static final String SERVICE = "service3";
    private static final FactPlan FACTS = new FactPlan(0, 1, 50, false, 0);

    private final Swarm swarm = GatherJudgeTest.swarm(FACTS);
    private final Truth truth = new Truth(swarm, BOUND, true);
    private final FactPublisher facts = new FactPublisher(swarm, FACTS);
    private final LookupJudge judge = new LookupJudge(swarm, truth, facts);
    private final List<Integer> owners = facts.owners(SERVICE).stream().boxed().toList();

    @AfterEach
    void close() {
        swarm.close();
    }

    private Lookup answer(List<Integer> listed, int instances, Freshness freshness) {
        List<InstanceRow> rows = listed.stream()
                .map(index -> new InstanceRow(
                        swarm.population().id(index), 1, Zone.NONE, SERVICE, "1", 1, true, Bytes.NONE, Map.of()))
                .toList();
        boolean truncated = instances > listed.size();
        return new Lookup(
                rows, new LookupStatus(instances, instances, truncated, Coverage.ofGroup(AGENTS), freshness, 0));
    }

    private Verdict verdict(List<Integer> listed, int instances, Freshness freshness, long asked) {
        return judge.judge(SERVICE, answer(listed, instances, freshness), asked).verdict();
    }

    @Test
    void aListMayLackAnInstanceOnlyIfItIsMarkedSo() {
        assertEquals(4, owners.size());
        assertEquals(Verdict.EXACT, verdict(owners, 4, Freshness.CURRENT, 0));
        assertEquals(Verdict.EXACT, verdict(owners.subList(0, 3), 4, Freshness.CURRENT, 0));
        assertEquals(Verdict.WRONG, verdict(owners.subList(0, 3), 3, Freshness.CURRENT, 0));
        assertEquals(Verdict.PARTIAL, verdict(owners.subList(0, 3), 3, Freshness.STALE, 0));
    }

    @Test
    void anInstanceThatNeverExistedIsWrong() {
        int stranger = facts.owners(SERVICE).nextClearBit(0);
        assertEquals(Verdict.WRONG, verdict(List.of(stranger), 1, Freshness.STALE, 0));
    }

    @Test
    void aNewInstanceMayBeMissingOnlyWithinTheBound() {
        facts.register(facts.owners(SERVICE).nextClearBit(0), SERVICE);
        judge.onRegistered(SERVICE);
        assertEquals(Verdict.STALE, verdict(owners, 4, Freshness.CURRENT, BOUND));
        assertEquals(Verdict.WRONG, verdict(owners, 4, Freshness.CURRENT, BOUND + 1));
    }

    @Test
    void aDeadInstanceIsOverdueAfterTheBoundUnlessTheListIsMarkedStale() {
        int dead = owners.get(2);
        swarm.crash(dead);
        var _ = truth.update();
        assertEquals(-1, judge.overdue(SERVICE, answer(owners, 4, Freshness.CURRENT), BOUND));
        assertEquals(dead, judge.overdue(SERVICE, answer(owners, 4, Freshness.CURRENT), BOUND + 1));
        assertEquals(-1, judge.overdue(SERVICE, answer(owners, 4, Freshness.STALE), BOUND + 1));
    }
}
