package io.murmur.sim.operation;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Which agents are really members, and since when. No agent can know of a change at once, so an answer may ignore any
 * change within a bound before its question.
 */
final class Truth {
    /** Earlier than any round by more than any bound. */
    static final int LONG_AGO = Integer.MIN_VALUE / 2;

    /** The 5 s for which the other members may not have heard of a new one. */
    private static final int UNMET_ROUNDS = 25;

    private final Swarm swarm;
    private final int boundRounds;
    private final BitSet live = new BitSet();
    private final BitSet suspended = new BitSet();

    /** When the machine that resumed last was suspended, and when it resumed. Its failure detector did not run between. */
    private int suspendedRound = LONG_AGO;

    private int resumedRound = LONG_AGO;
    /** The live agents that a peer has declared dead, and that have not refuted it yet. */
    private final BitSet buried = new BitSet();

    /** The agents that are new, or back from a leave, in a partition or just before. Its other side cannot know of them. */
    private final BitSet unmet = new BitSet();

    /** When a partition last kept each unmet agent from the others. */
    private final int[] apartRounds;

    /** Whether a live agent may be listed as dead, as after any partition or restart. */
    private boolean divided;

    private final @Nullable Agent[] processes;
    /** When each agent last started, or published its first facts. */
    private final int[] upRounds;

    private final int[] downRounds;
    /** When each agent was last wrongly taken for dead, or left a group. */
    private final int[] doubtedRounds;

    private final List<Renewal> renewals = new ArrayList<>();

    /** The agents that have restarted in another group, with the same identity. */
    private final BitSet regrouped = new BitSet();

    /** An agent returned with a new identity. */
    private record Renewal(int index, int round) {}

    /**
     * Records the running agents.
     *
     * @param boundRounds how long a change may take to become known
     * @param settled whether they already have their facts
     */
    Truth(Swarm swarm, int boundRounds, boolean settled) {
        this.swarm = swarm;
        this.boundRounds = boundRounds;
        processes = new Agent[swarm.capacity()];
        upRounds = longAgo(swarm.capacity());
        downRounds = longAgo(swarm.capacity());
        doubtedRounds = longAgo(swarm.capacity());
        apartRounds = longAgo(swarm.capacity());
        var _ = update();
        if (settled) {
            Arrays.fill(upRounds, LONG_AGO);
            unmet.clear();
        }
    }

    private static long group(Agent agent) {
        return agent.extension() instanceof Hierarchy tree ? tree.persistedGroup() : 0;
    }

    static int[] longAgo(int agents) {
        int[] rounds = new int[agents];
        Arrays.fill(rounds, LONG_AGO);
        return rounds;
    }

    /** Looks at every agent. Returns those whose process has just become a member. */
    @SuppressWarnings("ReferenceEquality") // a restart creates another object
    BitSet update() {
        BitSet started = new BitSet();
        int round = (int) swarm.rounds();
        for (int index = 0; index < processes.length; index++) {
            Agent agent = swarm.agent(index);
            boolean up = agent != null
                    && swarm.running(index)
                    && !swarm.suspended(index)
                    && agent.lifecycle() == Lifecycle.READY;
            boolean fresh = up && agent != processes[index];
            if (fresh) {
                Agent before = processes[index];
                if (before == null || before.lifecycle().leaving() || swarm.diskLosses(index) > 0) {
                    unmet.set(index);
                }
                divided |= before != null;
                if (before != null && agent != null && before.id() != agent.id()) {
                    renewals.add(new Renewal(index, round));
                }
                regrouped.set(
                        index,
                        before != null && agent != null && before.id() == agent.id() && group(before) != group(agent));
                started.set(index);
            }
            processes[index] = fresh || agent == null ? agent : processes[index];
            if (up && suspended.get(index)) {
                suspendedRound = downRounds[index];
                resumedRound = round;
            }
            suspended.set(index, swarm.suspended(index));
            upRounds[index] = fresh || (up && !live.get(index)) ? round : upRounds[index];
            // a job may end before it has learned that it is a member
            boolean joins = !up && agent != null && swarm.isJob(index) && isJoining(index);
            downRounds[index] = joins || (!up && live.get(index)) ? round : downRounds[index];
            live.set(index, up);
        }
        buried.and(live);

        if (swarm.isPartitioned()) {
            unmet.stream().forEach(index -> {
                doubtedRounds[index] = round;
                apartRounds[index] = round;
            });
        } else {
            for (int index = unmet.nextSetBit(0); index >= 0; index = unmet.nextSetBit(index + 1)) {
                unmet.set(index, round - upRounds[index] < UNMET_ROUNDS);
            }
        }
        if (divided) {
            doubtUnlisted(round);
        }
        return started;
    }

    /**
     * Records the live agents that a leader lists as dead, or that their own leader does not list. They may have joined
     * or refuted on the other side of a partition.
     */
    private void doubtUnlisted(int round) {
        Map<Long, Roster> led = new HashMap<>();
        for (int index = live.nextSetBit(0); index >= 0; index = live.nextSetBit(index + 1)) {
            Agent agent = swarm.agent(index);
            if (agent != null
                    && agent.extension() instanceof Hierarchy tree
                    && tree.led(swarm.nowNanos()).contains(tree.persistedGroup())) {
                led.put(tree.persistedGroup(), agent.roster());
                doubtDead(agent.roster());
            }
        }
        live.stream().forEach(index -> {
            Hierarchy tree = swarm.hierarchy(index);
            Roster roster = tree != null ? led.get(tree.persistedGroup()) : null;
            if (roster != null && !roster.isLive(swarm.population().id(index))) {
                doubtedRounds[index] = round;
            }
        });
    }

    /** Records the live agents that a roster lists as dead. An answer from it need not cover them. */
    void doubtDead(Roster roster) {
        roster.forEach(member -> {
            int listed = Population.indexOf(member);
            if (member.status() == Status.DEAD && isLive(listed)) {
                doubtedRounds[listed] = (int) swarm.rounds();
            }
        });
    }

    /** Records that a peer has declared an agent dead, or has taken that back. */
    void declared(int index, boolean dead) {
        if (index >= 0 && live.get(index)) {
            divided |= dead;
            buried.set(index, dead);
            doubtedRounds[index] = (int) swarm.rounds();
        }
    }

    /** Records that an agent has left a group. It may be in no roster until it has joined another. */
    void moved(int index) {
        if (index >= 0 && live.get(index)) {
            doubtedRounds[index] = (int) swarm.rounds();
        }
    }

    /** Records a question. An agent that is new behind a partition learns of the other side only after its end. */
    void onAsked(int index) {
        if (index >= 0 && unmet.get(index) && swarm.isPartitioned()) {
            Arrays.fill(doubtedRounds, (int) swarm.rounds());
        } else if (index >= 0 && isRecent(apartRounds[index], swarm.rounds())) {
            Arrays.setAll(doubtedRounds, other -> Math.max(doubtedRounds[other], apartRounds[index]));
        }
    }

    /** Returns the round that an agent's watch must reflect. One that has just resumed still has its earlier answer. */
    long watchedRound(int index) {
        boolean resumed = upRounds[index] == resumedRound && swarm.rounds() - resumedRound < UNMET_ROUNDS;
        return resumed ? downRounds[index] : swarm.rounds();
    }

    int capacity() {
        return processes.length;
    }

    int boundRounds() {
        return boundRounds;
    }

    int renewals() {
        return renewals.size();
    }

    /** Returns an agent's index for each former identity that an answer may still count beside its successor. */
    int[] replaced(long asked) {
        IntStream ready = renewals.stream()
                .filter(renewal -> mayBeUndetected(renewal.round(), asked))
                .mapToInt(Renewal::index);
        IntStream joining = IntStream.range(0, processes.length)
                .filter(index -> mayBeUndetected(downRounds[index], asked) && hasJoiningSuccessor(index));
        return IntStream.concat(ready, joining).toArray();
    }

    /** A late successor is in its group's roster for some rounds before it is ready. */
    private boolean hasJoiningSuccessor(int index) {
        Agent before = processes[index];
        return before != null && before.id() != swarm.population().id(index) && isJoining(index);
    }

    boolean isLive(int index) {
        return index >= 0 && live.get(index);
    }

    /** Returns the round before which an agent stopped, or {@link #LONG_AGO}. */
    int downRound(int index) {
        return downRounds[index];
    }

    /** Returns whether a change is too recent for a question of round {@code asked} to reflect it. */
    boolean isRecent(int changeRound, long asked) {
        return changeRound >= asked - boundRounds;
    }

    /** Returns whether an agent's facts may not have reached its group yet. */
    boolean isNew(int index, long asked) {
        return isRecent(upRounds[index], asked);
    }

    /** Returns whether a whole answer must cover an agent. */
    boolean isCertain(int index, long asked) {
        return live.get(index) && !isNew(index, asked) && !buried.get(index) && !isRecent(doubtedRounds[index], asked);
    }

    /** Returns whether an answer may list an agent as live. */
    boolean isPossible(int index, long asked) {
        return index >= 0
                && index < processes.length
                && (live.get(index) || mayBeUndetected(downRounds[index], asked) || isJoining(index));
    }

    private boolean mayBeUndetected(int stopRound, long asked) {
        return isRecent(stopRound, asked) || (isRecent(resumedRound, asked) && isRecent(stopRound, suspendedRound));
    }

    /** A group may count an agent before that has learned that it is a member. */
    @SuppressWarnings("ReferenceEquality") // a restart creates another object
    private boolean isJoining(int index) {
        Agent agent = swarm.agent(index);
        return agent != null
                && swarm.running(index)
                && (agent.lifecycle() == Lifecycle.JOINING || agent != processes[index]);
    }

    /** Counts the agents that have a property which their facts decide. */
    Range count(long asked, IntPredicate matches) {
        return count(asked, matches, index -> false);
    }

    /**
     * Counts the agents that have a property.
     *
     * @param changing the agents whose property an answer may get wrong
     */
    Range count(long asked, IntPredicate matches, IntPredicate changing) {
        int least = 0;
        int exact = 0;
        int most = 0;
        for (int index = 0; index < processes.length; index++) {
            if (isPossible(index, asked)) {
                boolean match = matches.test(index);
                boolean unsure = changing.test(index);
                least += match && !unsure && isCertain(index, asked) ? 1 : 0;
                exact += match && live.get(index) ? 1 : 0;
                // its former group counts the stopped process until it detects that
                int copies = regrouped.get(index) && mayBeUndetected(downRounds[index], asked) ? 2 : 1;
                most += match || unsure || isNew(index, asked) ? copies : 0;
            }
        }
        return new Range(least, exact, most + replaced(asked).length);
    }

    /** A true count, and the bounds within which a whole answer must be. */
    record Range(int least, int exact, int most) {}
}
