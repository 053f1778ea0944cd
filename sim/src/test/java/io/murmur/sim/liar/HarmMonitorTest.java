package io.murmur.sim.liar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Copy;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.Plans;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HarmMonitorTest {
    private static final int AGENTS = 4;
    private static final int LIAR = 3;

    private final Swarm swarm = swarm();
    private final HarmMonitor monitor = new HarmMonitor();
    private final EventSink sink = monitor.open(0, AGENTS);

    HarmMonitorTest() {
        swarm.markDishonest(LIAR);
        monitor.attach(swarm);
    }

    private static Swarm swarm() {
        Scenario flat = Scenario.update(AGENTS, 0, TimingKind.LOCKSTEP, 0);
        Plan plan = Plans.plain(
                AGENTS,
                AGENTS,
                flat.settings(),
                null,
                flat.timing(),
                1,
                1,
                AGENTS,
                flat.network().conditions(1));
        return new Swarm(Copy.with(plan, Plan::pairsMax, AGENTS), (_, _) -> EventSink.none());
    }

    @AfterEach
    void close() {
        swarm.close();
    }

    /** Makes an agent conclude everything that is harmful about another. */
    private void harm(int observer, int subject) {
        Member member = swarm.population().member(subject, 0);
        Stream.of(member.with(Status.DEAD), member.with(Status.LEFT), member.at(Population.address(observer)))
                .forEach(claim ->
                        sink.observe(observer, Swarm.EPOCH_NANOS, new Event.MemberChanged(claim, Status.ALIVE)));
        sink.observe(observer, Swarm.EPOCH_NANOS, new Refused(member.id(), Refusal.FORGED_ENTRY));
    }

    private List<String> findings(IntPredicate stopped) {
        return monitor.violations(true, stopped, _ -> false).stream()
                .map(Violation::toString)
                .toList();
    }

    @Test
    void everyWrongConclusionAboutAnHonestAgentIsReported() {
        harm(0, 1);
        harm(2, 1);
        sink.observe(2, Swarm.EPOCH_NANOS, new Event.DuplicateDetected(Population.address(LIAR), true));

        assertEquals(
                List.of(
                        "noLiveDeclaredDead in round 0: agent 0 declares live agent 1 dead, and 1 more like it",
                        "noLiveDeclaredDead in round 0: agent 0 lists live agent 1 as left, and 1 more like it",
                        "noLiveDeclaredDead in round 0: agent 0 lists agent 1 at a wrong address, and 1 more like it",
                        "no honest agent is silenced in round 0: agent 2 goes silent, although agent 2 has no duplicate",
                        "no honest agent is blamed in round 0: agent 0 holds proof of a fault against honest agent 1, and 1 more like it"),
                findings(_ -> false));
    }

    @Test
    void conclusionsOfOrAboutALiarAreIgnored() {
        harm(0, LIAR);
        harm(LIAR, 0);
        assertEquals(List.of(), findings(_ -> false));
    }

    @Test
    void anAgentThatStoppedMayBeDeclaredDeadButNotBlamed() {
        harm(0, 1);
        assertEquals(
                List.of("no honest agent is blamed in round 0: agent 0 holds proof of a fault against honest agent 1"),
                findings(index -> index == 1));
    }
}
