package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.sim.check.Sample;
import io.murmur.sim.engine.Backup;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.liar.Adversary;
import io.murmur.sim.operation.Operations;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Injects a scenario's faults. */
final class FaultInjector implements Rollouts.Actions {
    private static final long PURPOSE = 0xFA7E;
    private static final int SEEDS = 3;
    private static final int OFFERS_MAX = 32;

    /** Active clock offsets, by fault number and then by agent. */
    private final Map<Integer, Map<Integer, Long>> clocks = new TreeMap<>();

    /** The copies of all disks that restarts will restore, by fault number. */
    private final Map<Integer, Backup> backups = new TreeMap<>();

    private final Scenario scenario;
    private final Swarm swarm;
    private final SeededChoice choice;
    private final FaultTargets targets;
    private final NetworkFaults network;
    private final HostileTraffic traffic;
    private final SeedRefresher seedRefresher;
    private final TransientFaults transientFaults;
    private final Set<Integer> crashed = new LinkedHashSet<>();
    private final Set<Integer> leaving = new LinkedHashSet<>();
    private final Set<Integer> gone = new LinkedHashSet<>();

    /** The agents that were replaced, and so never restart. */
    private final Set<Integer> retired = new HashSet<>();

    private final Rollouts rollouts;
    private final JobDriver jobs;
    private final FalseDeaths falseDeaths;
    private final RejectedForgeries lies;
    private final Adversary adversary;
    private final Sample sample;
    private final int[] hit;
    private int joined;
    private long lastCrash = -1;

    FaultInjector(Scenario scenario, Swarm swarm, RunMonitors monitors, @Nullable Operations operations) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.falseDeaths = monitors.falseDeaths();
        this.lies = monitors.lies();
        this.sample = monitors.sample();
        this.hit = new int[scenario.faults().size()];
        this.choice = new SeededChoice(swarm, PURPOSE);
        this.targets = new FaultTargets(swarm, choice, operations);
        this.network = new NetworkFaults(scenario, swarm, choice, targets);
        this.traffic = new HostileTraffic(swarm);
        this.seedRefresher = new SeedRefresher(
                swarm,
                choice,
                scenario.faults().stream()
                        .anyMatch(fault -> (fault instanceof Fault.Restart restart && restart.moved())
                                || (fault instanceof Fault.Sleep sleep && sleep.moved())),
                scenario.faults().stream().anyMatch(Fault.Replace.class::isInstance));
        this.rollouts = new Rollouts(swarm);
        this.jobs = new JobDriver(scenario, swarm, falseDeaths, monitors.removals());
        this.transientFaults = new TransientFaults(swarm);
        this.adversary = new Adversary(swarm);
        this.joined = scenario.agents();
        for (int index = 0;
                swarm.age() > 0 && index < swarm.capacity();
                index++) { // agents stopped by an earlier scenario
            if (swarm.agent(index) != null && !swarm.running(index)) {
                crashed.add(index);
                falseDeaths.expect(index);
            }
        }
        if (scenario.jobs().clockSeconds() != 0
                || scenario.faults().stream()
                        .anyMatch(fault -> fault instanceof Fault.Clock || fault instanceof Fault.Skip)) {
            swarm.enableTimestamps();
        }
    }

    /** Injects the faults that are due before the next round. Returns false if there are none. */
    boolean inject() {
        long round = swarm.rounds();
        boolean disturbed = bootstrap(round);
        disturbed |= stopDeparted();
        seedRefresher.refresh(round);
        boolean conditions = false;
        for (int number = 0; number < scenario.faults().size(); number++) {
            Fault fault = scenario.faults().get(number);
            if (fault instanceof Fault.Restart restart
                    && restart.backupAge() > 0
                    && round == Math.max(0, restart.from() - restart.backupAge())) {
                backups.put(number, swarm.backUp());
            }
            if (round >= fault.from() && round < fault.to()) {
                apply(fault, number, round);
            }
            if (round == fault.to()) {
                end(fault, number);
            }
            disturbed |= round >= fault.from() && round <= fault.to();
            conditions |= round == fault.from() || round == fault.to();
        }
        disturbed |= rollouts.advance(this);
        disturbed |=
                jobs.advance(index -> start(index, choice.members(choice.randomBits(round, index), SEEDS, joined)));
        if (conditions) {
            swarm.conditions(network.conditions(round));
        }
        return disturbed;
    }

    private void end(Fault fault, int number) {
        Map<Integer, Long> offsets = clocks.remove(number);
        if (offsets != null) {
            offsets.keySet().forEach(index -> swarm.setClockOffset(index, aheadNanos(index)));
        }
        transientFaults.end(fault, number);
        adversary.end(number);
    }

    /** Returns an agent's clock offset under the active faults. */
    private long aheadNanos(int index) {
        long ahead = 0;
        for (Map<Integer, Long> offsets : clocks.values()) {
            ahead = offsets.getOrDefault(index, ahead);
        }
        return ahead;
    }

    private boolean bootstrap(long round) {
        if (round > 0 || scenario.bootstrap() != Bootstrap.SEEDS) {
            return false;
        }
        List<Integer> seeds = first();
        for (int index = 0; index < scenario.agents(); index++) {
            swarm.start(index, seeds);
        }
        seedRefresher.track(scenario.agents(), seeds);
        return true;
    }

    /** Returns the seeds to use when no agent is known to be running. */
    private List<Integer> first() {
        return IntStream.range(0, Math.min(SEEDS, scenario.agents())).boxed().toList();
    }

    boolean seedsRun() {
        return seedRefresher.seedsRun(first());
    }

    private boolean stopDeparted() {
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

    private void apply(Fault fault, int number, long round) {
        long randomBits = choice.randomBits(round, number);
        boolean starts = round == fault.from();
        hit[number] += switch (fault) {
            case Fault.Crash crash -> crash(targets.crashing(crash, number, round), number, round);
            case Fault.Restart restart -> restart(restart, number, backups.remove(number), randomBits);
            case Fault.Forget _ -> forget();
            case Fault.Skip skip -> skip(skip);
            case Fault.Join join -> join(join, number, randomBits);
            case Fault.Leave leave -> leave(leave, number, randomBits);
            case Fault.Replace replace -> starts ? startRollout(replace, number) : 0;
            case Fault.Hostile hostile -> sendHostile(hostile, number, randomBits);
            case Fault.Clock clock -> starts ? skewClocks(clock, number, randomBits) : 0;
            case Fault.Sleep sleep ->
                starts
                        ? startTransient(sleep, number, targets.select(sleep, randomBits, sleep.share(), sleep.count()))
                        : 0;
            case Fault.Slow slow ->
                starts ? startTransient(slow, number, targets.select(slow, randomBits, slow.share(), slow.count())) : 0;
            case Fault.Pause pause ->
                starts
                        ? startTransient(pause, number, targets.select(pause, randomBits, pause.share(), pause.count()))
                        : 0;
            case Fault.Load load -> starts ? startTransient(load, number, targets.all(load)) : 0;
            case Fault.FullDisk disk ->
                starts ? startTransient(disk, number, targets.select(disk, randomBits, disk.share(), disk.count())) : 0;
            case Fault.Lie lie -> starts ? startLying(lie, number, targets.liars(lie, randomBits)) : 0;
            case Fault.Partition _, Fault.CutOff _, Fault.Loss _ -> starts ? network.hit(number) : 0;
        };
        transientFaults.tick(fault, number, round);
    }

    /** Has a fault's agents checked, and returns their number. */
    private int touch(int number, List<Integer> agents) {
        agents.forEach(index -> sample.touch(number, index));
        return agents.size();
    }

    private int startTransient(Fault fault, int number, List<Integer> agents) {
        if (fault instanceof Fault.Sleep sleep) {
            agents.forEach(falseDeaths::expect);
            if (sleep.moved() && scenario.network().obstacles().isSet()) {
                seedRefresher.move(Set.copyOf(agents));
            }
        }
        transientFaults.start(fault, number, agents);
        return touch(number, agents);
    }

    private int startLying(Fault.Lie lie, int number, List<Integer> agents) {
        agents.forEach(index -> lies.expect(swarm.population().id(index)));
        adversary.start(number, lie.behaviour(), agents);
        return touch(number, agents);
    }

    /** Lets the liars act, once they have seen the writes that precede the next round. */
    void lie(List<UpdateTracker.Update> spreading) {
        adversary.act(spreading.stream()
                .limit(OFFERS_MAX)
                .map(UpdateTracker.Update::entry)
                .toList());
    }

    private int crash(List<Integer> victims, int number, long round) {
        lastCrash = round;
        for (int index : victims) {
            swarm.crash(index);
            falseDeaths.expect(index);
            if (!swarm.isJob(index)) {
                crashed.add(index);
            }
        }
        return touch(number, victims);
    }

    private int restart(Fault.Restart restart, int number, @Nullable Backup backup, long randomBits) {
        Stream<Integer> stopped = Stream.of(crashed, gone, leaving)
                .flatMap(Set::stream)
                .filter(index -> !retired.contains(index))
                .filter(choice.area(restart)::contains);
        List<Integer> chosen = restart.count() == 0
                ? stopped.toList()
                : stopped.sorted(Comparator.comparingLong(index -> mix(randomBits, index, 1)))
                        .limit(restart.count())
                        .toList();
        chosen.stream().filter(leaving::remove).forEach(swarm::crash); // its grace period is over
        if (restart.moved()) {
            seedRefresher.move(Set.copyOf(chosen));
        }
        boolean any = !restart.staleSeeds() && choice.member(randomBits) >= 0;
        if (restart.renewed() && !any) {
            seedRefresher.share(first()); // otherwise the new agents and the old ones have no address in common
        }
        for (int index : chosen) {
            if (backup != null) {
                swarm.restore(index, backup);
            }
            if (restart.valuesLost() > 0) {
                swarm.loseValues(
                        index,
                        content -> SplitMix64.unit(mix(randomBits, index, content.prefix())) < restart.valuesLost());
            }
            if (restart.renewed()) {
                swarm.renew(index);
                backups.values().forEach(copies -> copies.discard(index));
            }
            List<Integer> seeds = any ? choice.members(mix(randomBits, index), SEEDS) : first();
            seedRefresher.start(index, seeds, restart.kept());
            if (!restart.moved()) {
                falseDeaths.onRestart(index, swarm.population().id(index), swarm.nowNanos());
            }
            crashed.remove(index);
            gone.remove(index);
        }
        seedRefresher.onRestarted(chosen);
        return touch(number, chosen);
    }

    /** Every agent forgets what it knows as absent, as it does when `murmur forget` has reached it. */
    private int forget() {
        for (int index = 0; index < swarm.capacity(); index++) {
            swarm.command(index, agent -> {
                agent.dead().stream()
                        .map(Departure::member)
                        .filter(member -> !isRunning(member))
                        .forEach(member -> agent.dismiss(swarm.nowNanos(), member.id()));
                if (agent.extension() instanceof Hierarchy tree) {
                    tree.view().lost().forEach(lost -> tree.forgetGroup(swarm.nowNanos(), lost.group()));
                    agent.runPending();
                }
            });
        }
        return crashed.size();
    }

    private int skip(Fault.Skip skip) {
        swarm.skip(TimeUnit.SECONDS.toNanos(skip.seconds()));
        return running();
    }

    private boolean isRunning(Member member) {
        int index = Population.indexOf(member);
        return index < swarm.capacity()
                && swarm.running(index)
                && swarm.population().id(index) == member.id();
    }

    private int join(Fault.Join join, int number, long randomBits) {
        int joining = join.joining(running(), joined, scenario.places());
        for (int i = 0; i < joining; i++) {
            start(joined + i, join.first() ? first() : choice.members(mix(randomBits, i), SEEDS, joined));
        }
        joined += joining;
        return touch(number, IntStream.range(joined - joining, joined).boxed().toList());
    }

    private void start(int index, List<Integer> seeds) {
        seedRefresher.start(index, seeds.isEmpty() ? first() : seeds, false);
    }

    private int startRollout(Fault.Replace replace, int number) {
        rollouts.start(replace, number);
        return 0;
    }

    @Override
    public int add(int number) {
        if (joined == scenario.places()) {
            return -1;
        }
        start(joined, choice.members(mix(choice.randomBits(swarm.rounds(), number), joined), SEEDS, joined));
        sample.touch(number, joined);
        return joined++;
    }

    @Override
    public void retire(int number, int index) {
        retired.add(index);
        leave(index, false);
        hit[number] += touch(number, List.of(index));
    }

    /** Returns whether an agent is leaving, or has yet to be replaced. */
    boolean hasDepartures() {
        return !leaving.isEmpty() || !rollouts.isOver();
    }

    private int leave(Fault.Leave leave, int number, long randomBits) {
        List<Integer> leavers = targets.leaving(leave, randomBits).stream()
                .filter(index -> !swarm.isJob(index))
                .toList();
        leavers.forEach(index -> leave(index, leave.kept()));
        return touch(number, leavers);
    }

    private void leave(int index, boolean kept) {
        falseDeaths.expect(index);
        leaving.add(index);
        if (kept) {
            swarm.command(index, agent -> agent.leaveWithState(swarm.nowNanos(), Swarm.DRAIN_NANOS));
        } else {
            swarm.leave(index);
        }
    }

    private int sendHostile(Fault.Hostile hostile, int number, long randomBits) {
        for (int i = 0; i < hostile.perRound(); i++) {
            long each = mix(randomBits, i);
            int victim = choice.member(each);
            int alleged = SeededChoice.below(mix(each, 1), swarm.capacity());
            if (victim >= 0) {
                sample.touch(number, victim);
                swarm.inject(victim, alleged, traffic.datagram(mix(each, 2)));
            }
        }
        return hostile.perRound();
    }

    private int skewClocks(Fault.Clock clock, int number, long randomBits) {
        Map<Integer, Long> offsets = new LinkedHashMap<>();
        for (int index : targets.select(clock, randomBits, clock.share(), 0)) {
            double factor = clock.together() ? 1 : 2 * SplitMix64.unit(mix(randomBits, index, 1)) - 1;
            offsets.put(index, (long) (factor * clock.seconds() * 1e9));
        }
        offsets.forEach(swarm::setClockOffset);
        clocks.put(number, offsets);
        return touch(number, List.copyOf(offsets.keySet()));
    }

    /** Returns how many agents a fault affected, or how many hostile datagrams it sent. */
    int hit(int number) {
        return hit[number];
    }

    /** Returns the number of agents that have started, and have neither crashed nor left. */
    int running() {
        return joined - crashed.size() - gone.size() + jobs.running().size();
    }

    JobDriver jobs() {
        return jobs;
    }

    /** Returns whether all agents that crashed are back with their disks, or have been forgotten. */
    boolean leavesNoAbsence() {
        boolean endsWithForget = scenario.faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Forget && fault.to() == scenario.lastFaultEnd());
        // an agent that returns without its disk cannot tell which group it was in
        boolean keepsAllDisks = scenario.faults().stream()
                .noneMatch(fault -> fault instanceof Fault.Restart restart && !restart.kept());
        return endsWithForget || (crashed.isEmpty() && keepsAllDisks);
    }

    /** Returns the agents that crashed and have not restarted. */
    Set<Integer> crashed() {
        return crashed;
    }

    /** Returns the round before which the last crash was injected, or -1. */
    long lastCrash() {
        return lastCrash;
    }
}
