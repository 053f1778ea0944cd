package io.murmur.sim.operation;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.question.GroupState;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Asks every acting leader of the swarm for its members each second, or some agents of a flat swarm. A whole answer may
 * omit a running member without listing it as dead only for a bounded time.
 *
 * <p>An answer owes a member if one of the agents that it covers, or the flat agent that gives it, has been in one
 * swarm with that member. That ends when the
 * member leaves or is forgotten, when either loses its disk, or when a job becomes unreachable.
 */
final class OmissionChecker {
    private static final String OMITTED = "omittedRoundsMax";
    private static final long SECOND = 1_000_000_000L;
    private static final int FLAT_ASKED_MAX = 8;
    private static final int NEVER = Integer.MIN_VALUE / 2;

    /** Unlike the numbers of the scenario's own gathers. */
    private static final long NUMBER = Long.MIN_VALUE + 1;

    private final Scenario scenario;
    private final Swarm swarm;
    private final OperationChecks checks;
    private final int roundsMax;
    private final int secondRounds;

    /** The first and the last round in which an answer had each agent together with all other running members. */
    private final int[] since;

    private final int[] until;
    private final int[] diskLosses;

    /** For each agent that is asked, since when its answers have omitted each member. */
    private final Map<Integer, Omissions> omissions = new HashMap<>();

    private record Omissions(long round, Map<Integer, Long> since) {}

    OmissionChecker(Scenario scenario, Swarm swarm, OperationChecks checks) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.checks = checks;
        roundsMax = scenario.expectations().omittedRoundsMax();
        secondRounds = (int) Math.max(1, rounds(SECOND));
        since = new int[swarm.capacity()];
        until = new int[swarm.capacity()];
        diskLosses = new int[swarm.capacity()];
        Arrays.fill(since, NEVER);
        Arrays.fill(until, NEVER);
        Arrays.fill(since, 0, swarm.plan().agents(), -roundsMax);
        Arrays.fill(until, 0, swarm.plan().agents(), 0);
    }

    private long rounds(long nanos) {
        return nanos / swarm.plan().settings().gossip().intervalNanos();
    }

    /** Runs before each round. */
    void ask() {
        long forgotten = swarm.rounds()
                + roundsMax
                - rounds(swarm.plan().settings().membership().forgetNanos());
        boolean forgets = scenario.faults().stream()
                .anyMatch(fault -> fault instanceof Fault.Forget && fault.from() == swarm.rounds());
        for (int index = 0; index < since.length; index++) {
            Agent agent = swarm.agent(index);
            if (agent == null
                    || forgets
                    || agent.lifecycle().leaving()
                    || until[index] < forgotten
                    || diskLosses[index] != swarm.diskLosses(index)) {
                diskLosses[index] = swarm.diskLosses(index);
                since[index] = NEVER;
                until[index] = NEVER;
            }
            if (!isRunning(index)) {
                omissions.remove(index);
            }
            if (agent != null && swarm.rounds() % secondRounds == 0 && isRunning(index) && !swarm.paused(index)) {
                ask(index, agent);
            }
        }
    }

    private void ask(int index, Agent agent) {
        if (agent.extension() instanceof Hierarchy tree) {
            if (!tree.led(swarm.nowNanos()).isEmpty() && tree.view().leader().holdsLease(swarm.nowNanos())) {
                MemberQuery all = new MemberQuery(MemberFilter.ALL, 0, PagedQuery.LIMIT_MAX);
                swarm.command(index, _ -> tree.gather(swarm.nowNanos(), NUMBER, all, 2 * SECOND));
            }
        } else if (index % Math.ceilDiv(since.length, FLAT_ASKED_MAX) == 0
                && agent.sync().hasSynchronised()) {
            judge(
                    index,
                    MemberFilter.ALL.select(new GroupState(0, agent.roster(), Facts.NONE, agent.state())),
                    -1,
                    agent.awaited().stream().allMatch(member -> agent.roster().find(member.id()) != null));
        }
    }

    /** Judges a gather, if this checker started it. */
    void complete(int asked, GatherEvent.Completed<?> event) {
        if (event.number() == NUMBER && event.result().answer() instanceof Page<?> page) {
            List<Member> members = page.rows().stream()
                    .map(row -> ((MemberQuery.Row) row).member())
                    .toList();
            judge(
                    asked,
                    members,
                    page.more() ? members.getLast().id() : -1,
                    !event.result().partial());
        }
    }

    /** Takes the unsigned id up to which the answer lists members. */
    private void judge(int asked, List<Member> members, long lastId, boolean whole) {
        BitSet listed = new BitSet();
        BitSet live = new BitSet();
        for (Member member : members) {
            int index = Population.indexOf(member);
            if (index < since.length && swarm.population().id(index) == member.id()) {
                listed.set(index);
                live.set(index, member.status().live() && isRunning(index));
            }
        }
        IntStream.range(swarm.lasting(), since.length)
                .filter(index -> isUnreachableJob(index, asked))
                .forEach(index -> since[index] = NEVER);
        int[] absent = IntStream.range(0, since.length)
                .filter(index -> since[index] != NEVER
                        && !live.get(index)
                        && isRunning(index)
                        && Long.compareUnsigned(swarm.population().id(index), lastId) <= 0)
                .toArray();
        int known = (swarm.plan().hierarchy() == null ? IntStream.of(asked) : live.stream())
                        .map(index -> until[index])
                        .max()
                        .orElse(NEVER)
                - roundsMax;
        record(asked, IntStream.of(absent).filter(index -> whole && !listed.get(index) && since[index] <= known));
        // new agents that find only each other are another swarm
        boolean continues = live.stream().anyMatch(index -> since[index] != NEVER)
                || IntStream.of(since).allMatch(round -> round == NEVER);
        if (continues && absent.length == 0 && whole && !swarm.isPartitioned()) {
            live.stream().filter(this::hasJoined).forEach(index -> {
                until[index] = (int) swarm.rounds();
                since[index] = since[index] == NEVER ? until[index] : since[index];
            });
        }
    }

    /** Such a job cannot be told from a killed one, for which nobody waits. */
    private boolean isUnreachableJob(int index, int asked) {
        return swarm.isJob(index)
                && (swarm.paused(index)
                        || swarm.conditions().cuts().stream()
                                .anyMatch(cut -> cut.severs(index, asked) || cut.severs(asked, index)));
    }

    private void record(int asked, IntStream omitted) {
        long round = swarm.rounds();
        Omissions last = omissions.get(asked);
        Map<Integer, Long> before = last == null || round - last.round > roundsMax ? Map.of() : last.since;
        Map<Integer, Long> now = new HashMap<>();
        omitted.forEach(index -> {
            long first = before.getOrDefault(index, round);
            now.put(index, first);
            if (round - first > roundsMax) {
                checks.add(
                        OMITTED,
                        round,
                        "the whole answers of agent " + asked + " have omitted agent " + index + " since round "
                                + first);
            }
        });
        omissions.put(asked, new Omissions(round, now));
    }

    private boolean isRunning(int index) {
        Agent agent = swarm.agent(index);
        return agent != null
                && swarm.running(index)
                && !swarm.suspended(index)
                && !agent.lifecycle().leaving();
    }

    private boolean hasJoined(int index) {
        Agent agent = swarm.agent(index);
        return agent != null && agent.lifecycle() == Lifecycle.READY;
    }
}
