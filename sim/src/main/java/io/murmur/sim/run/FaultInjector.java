package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Brings the scenario's faults about. */
final class FaultInjector {
    private static final long PURPOSE = 0xFA7E;
    private static final int SEEDS = 3;

    /** How far clocks are ahead, by the numbers of the faults that last, and by agent. */
    private final Map<Integer, Map<Integer, Long>> clocks = new TreeMap<>();

    private final Scenario scenario;
    private final Swarm swarm;
    private final SeededChoice choice;
    private final FaultTargets targets;
    private final NetworkFaults network;
    private final HostileTraffic traffic;
    private final Seeded seeded;
    private final TransientFaults ailments;
    private final Set<Integer> crashed = new LinkedHashSet<>();
    private final Set<Integer> leaving = new LinkedHashSet<>();
    private final Set<Integer> gone = new LinkedHashSet<>();
    private final FalseDeaths falseDeaths;
    private final RefusedLies lies;
    private final int[] hit;
    private int joined;
    private long lastCrash = -1;

    FaultInjector(Scenario scenario, Swarm swarm, FalseDeaths falseDeaths, RefusedLies lies) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.falseDeaths = falseDeaths;
        this.lies = lies;
        this.hit = new int[scenario.faults().size()];
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.targets = new FaultTargets(swarm, choice);
        this.network = new NetworkFaults(scenario, swarm, choice, targets);
        this.traffic = new HostileTraffic(swarm);
        this.seeded = new Seeded(swarm, choice);
        this.ailments = new TransientFaults(swarm);
        this.joined = scenario.agents();
        for (int index = 0; swarm.age() > 0 && index < swarm.places(); index++) { // it stopped in an earlier scenario
            if (swarm.agent(index) != null && !swarm.running(index)) {
                crashed.add(index);
                falseDeaths.expect(index);
            }
        }
        if (scenario.faults().stream().anyMatch(Fault.Clock.class::isInstance)) {
            swarm.tellTime();
        }
    }

    /** Brings about the faults that are due before the next round. Returns false if there are none. */
    boolean strike() {
        long round = swarm.rounds();
        boolean disturbed = form(round);
        disturbed |= depart();
        seeded.look(round);
        boolean conditions = false;
        for (int number = 0; number < scenario.faults().size(); number++) {
            Fault fault = scenario.faults().get(number);
            if (round >= fault.from() && round < fault.to()) {
                befall(fault, number, round);
            }
            if (round == fault.to()) {
                end(fault, number);
            }
            disturbed |= round >= fault.from() && round <= fault.to();
            conditions |= round == fault.from() || round == fault.to();
        }
        if (conditions) {
            swarm.conditions(network.conditions(round));
        }
        return disturbed;
    }

    private void end(Fault fault, int number) {
        Map<Integer, Long> wrong = clocks.remove(number);
        if (wrong != null) {
            wrong.keySet().forEach(index -> swarm.clock(index, aheadNanos(index)));
        }
        ailments.end(fault, number);
    }

    /** Returns how far the clock of an agent is ahead by the faults that last. */
    private long aheadNanos(int index) {
        long ahead = 0;
        for (Map<Integer, Long> wrong : clocks.values()) {
            ahead = wrong.getOrDefault(index, ahead);
        }
        return ahead;
    }

    private boolean form(long round) {
        if (round > 0 || scenario.bootstrap() == Bootstrap.KNOWN) {
            return false;
        }
        List<Integer> seeds = first();
        for (int index = 0; index < scenario.agents(); index++) {
            swarm.enter(index, seeds);
        }
        return true;
    }

    /** Returns the agents to ask if none is known to run. */
    private List<Integer> first() {
        return IntStream.range(0, Math.min(SEEDS, scenario.agents())).boxed().toList();
    }

    private boolean depart() {
        return leaving.removeIf(index -> {
            Agent agent = swarm.agent(index);
            boolean left = agent != null && agent.lifecycle() == Lifecycle.LEFT;
            if (left) {
                swarm.crash(index);
                gone.add(index);
            }
            return left;
        });
    }

    private void befall(Fault fault, int number, long round) {
        long luck = choice.luck(round, number);
        boolean begins = round == fault.from();
        hit[number] += switch (fault) {
            case Fault.Crash crash -> crash(targets.crashing(crash, number, round), round);
            case Fault.Restart restart -> restart(restart, luck);
            case Fault.Join join -> join(join, luck);
            case Fault.Leave leave -> leave(leave, luck);
            case Fault.Hostile hostile -> harass(hostile, luck);
            case Fault.Clock clock -> begins ? set(clock, number, luck) : 0;
            case Fault.Sleep sleep ->
                begins ? ail(sleep, number, targets.struck(sleep, luck, sleep.share(), sleep.count())) : 0;
            case Fault.Slow slow ->
                begins ? ail(slow, number, targets.struck(slow, luck, slow.share(), slow.count())) : 0;
            case Fault.FullDisk disk ->
                begins ? ail(disk, number, targets.struck(disk, luck, disk.share(), disk.count())) : 0;
            case Fault.Lie lie -> begins ? ail(lie, number, targets.struck(lie, luck, lie.share(), lie.count())) : 0;
            case Fault.Partition _, Fault.CutOff _, Fault.Loss _ -> begins ? network.hit(number) : 0;
        };
        ailments.pass(fault, number, round);
    }

    private int ail(Fault fault, int number, List<Integer> agents) {
        if (fault instanceof Fault.Sleep) {
            agents.forEach(falseDeaths::expect);
        }
        if (fault instanceof Fault.Lie) {
            agents.forEach(index -> lies.expect(swarm.population().id(index)));
        }
        ailments.begin(fault, number, agents);
        return agents.size();
    }

    private int crash(List<Integer> victims, long round) {
        lastCrash = round;
        for (int index : victims) {
            swarm.crash(index);
            falseDeaths.expect(index);
            crashed.add(index);
        }
        return victims.size();
    }

    private int restart(Fault.Restart restart, long luck) {
        int stoppedAgents = crashed.size() + gone.size();
        boolean any = choice.member(luck) >= 0;
        for (Set<Integer> stopped : List.of(crashed, gone)) {
            for (int index : stopped) {
                List<Integer> seeds = any ? choice.members(mix(luck, index), SEEDS) : first();
                seeded.enter(index, seeds, restart.kept());
            }
            stopped.clear();
        }
        return stoppedAgents;
    }

    private int join(Fault.Join join, long luck) {
        int running = joined - crashed.size() - gone.size();
        int joining = join.joining(running, joined, scenario.places());
        for (int i = 0; i < joining; i++) {
            List<Integer> seeds = join.first() ? first() : choice.members(mix(luck, i), SEEDS, joined);
            seeded.enter(joined + i, seeds, false);
        }
        joined += joining;
        return joining;
    }

    private int leave(Fault.Leave leave, long luck) {
        List<Integer> leavers = targets.leaving(leave, luck);
        for (int index : leavers) {
            falseDeaths.expect(index);
            leaving.add(index);
            swarm.leave(index);
        }
        return leavers.size();
    }

    private int harass(Fault.Hostile hostile, long luck) {
        for (int i = 0; i < hostile.perRound(); i++) {
            long each = mix(luck, i);
            int victim = choice.member(each);
            int alleged = SeededChoice.below(mix(each, 1), swarm.places());
            if (victim >= 0) {
                swarm.inject(victim, alleged, traffic.datagram(mix(each, 2)));
            }
        }
        return hostile.perRound();
    }

    private int set(Fault.Clock clock, int number, long luck) {
        Map<Integer, Long> wrong = new LinkedHashMap<>();
        for (int index : targets.struck(clock, luck, clock.share(), 0)) {
            double way = 2 * SplitMix64.unit(mix(luck, index, 1)) - 1;
            wrong.put(index, (long) (way * clock.seconds() * 1e9));
        }
        wrong.forEach(swarm::clock);
        clocks.put(number, wrong);
        return wrong.size();
    }

    /** Returns how many agents a fault hit, or how many hostile datagrams were sent. */
    int hit(int number) {
        return hit[number];
    }

    /** Returns the agents that crashed and were not restarted. */
    Set<Integer> crashed() {
        return crashed;
    }

    /** Returns the round before which an agent last crashed, or -1. */
    long lastCrash() {
        return lastCrash;
    }
}
