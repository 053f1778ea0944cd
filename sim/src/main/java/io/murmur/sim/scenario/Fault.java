package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Kind;
import io.murmur.sim.format.Kinds;
import io.murmur.sim.liar.Behaviour;
import io.murmur.sim.scenario.SharedKeys.Count;
import io.murmur.sim.scenario.SharedKeys.Region;
import io.murmur.sim.scenario.SharedKeys.Share;
import java.util.List;

/**
 * An injected fault or membership change. It either happens before one round, or lasts from round {@code from},
 * inclusive, to round {@code to}, exclusive.
 *
 * <p>Where a fault has both, {@code count} is a number of agents, and {@code share} is a fraction of the running
 * agents, 0 to 1, that applies if {@code count} is 0.
 */
@Kinds({
    Fault.Crash.class,
    Fault.Restart.class,
    Fault.Skip.class,
    Fault.Forget.class,
    Fault.Partition.class,
    Fault.CutOff.class,
    Fault.Loss.class,
    Fault.Join.class,
    Fault.Leave.class,
    Fault.Replace.class,
    Fault.Hostile.class,
    Fault.Clock.class,
    Fault.Sleep.class,
    Fault.Slow.class,
    Fault.Pause.class,
    Fault.Load.class,
    Fault.FullDisk.class,
    Fault.Lie.class
})
public sealed interface Fault {
    Rounds rounds();

    /** Returns the first affected round. */
    default int from() {
        return rounds().from();
    }

    /** Returns the first round that is no longer affected. */
    default int to() {
        return rounds().to();
    }

    /**
     * Returns the round at which recovery can start: that of the last crash, restart, join or leave, or else
     * {@link #to}.
     */
    default int recoveryStart() {
        return switch (this) {
            case Crash _, Restart _, Join _, Leave _, Replace _, Forget _, Skip _ -> to() - 1;
            default -> to();
        };
    }

    /** Returns whether the fault lasts as long as the run, which then does not wait for its end. */
    default boolean isPermanent() {
        return this instanceof Lie lie && lie.behaviour.isDishonest() && lie.to() == Lie.NEVER;
    }

    /** Returns the names of the affected regions; empty for all regions. */
    default List<String> regions() {
        return List.of();
    }

    /** Returns whether the fault changes which agents are running. */
    default boolean changesPopulation() {
        return switch (this) {
            case Crash _, Restart _, Join _, Leave _, Replace _, Sleep _ -> true;
            case Partition _,
                    CutOff _,
                    Loss _,
                    Hostile _,
                    Clock _,
                    Slow _,
                    Pause _,
                    Load _,
                    FullDisk _,
                    Lie _,
                    Forget _,
                    Skip _ -> false;
        };
    }

    /** Returns whether the fault starts new agents. */
    default boolean addsAgents() {
        return this instanceof Join || this instanceof Replace;
    }

    /** Returns whether the fault drops or delays datagrams. */
    default boolean disruptsDelivery() {
        return switch (this) {
            case Partition _, CutOff _, Loss _, Sleep _, Slow _, Pause _, Load _ -> true;
            case Crash _,
                    Restart _,
                    Join _,
                    Leave _,
                    Replace _,
                    Hostile _,
                    Clock _,
                    FullDisk _,
                    Lie _,
                    Forget _,
                    Skip _ -> false;
        };
    }

    /** Returns whether the fault requires the hierarchical topology. */
    default boolean needsTree() {
        return switch (this) {
            case Crash crash -> crash.of != Victims.AGENTS;
            case CutOff _ -> true;
            case Lie lie -> lie.of != Role.AGENTS;
            default -> false;
        };
    }

    /** Returns a copy that affects other rounds. */
    default Fault during(Rounds others) {
        return Copy.with(this, Fault::rounds, others);
    }

    /** Returns a copy that is delayed by a number of rounds. */
    default Fault delayedBy(int delay) {
        return during(new Rounds(from() + delay, isPermanent() ? to() : to() + delay));
    }

    /** A fault that happens before one round. */
    sealed interface Instant extends Fault {}

    /** The agents that a crash selects from. */
    enum Victims {
        /** Any agents. */
        AGENTS,
        /** Group leaders. */
        LEADERS,
        /** All agents of one random zone. */
        ZONE,
        /** All agents of one random group. */
        GROUP,
        /** One agent with an instance that a watch lists. */
        WATCHED,
        /** That agent and the rest of its group. */
        WATCHED_GROUP;

        /** Returns whether this names one agent or one part of the tree, rather than those to draw from. */
        boolean isOne() {
            return this != AGENTS && this != LEADERS;
        }

        boolean needsWatch() {
            return this == WATCHED || this == WATCHED_GROUP;
        }
    }

    /** Agents stop without leaving, each in one of the rounds. {@code count} is the total over all rounds. */
    @Kind(name = "crash", meaning = "agents stop without leaving", example = "at: 10, count: 5")
    record Crash(
            Rounds rounds,
            @Share double share,
            @Key("the total number of agents that crash") int count,

            @Key(
                    value = "`agents`: any agents; `leaders`: group leaders; `zone`: one entire zone of a tree;"
                            + " `group`: one entire group; `watched`: an agent whose instance a watch lists;"
                            + " `watched_group`: its entire group",
                    byDefault = "agents")
            Victims of,

            @Region List<String> regions)
            implements Fault {
        public Crash {
            if (of == Victims.ZONE && (share > 0 || count > 0 || !regions.isEmpty())) {
                throw new IllegalArgumentException("a zone crashes as a whole, without a share, a count or a region");
            }
            boolean isInstant = rounds.to() == rounds.from() + 1;
            if (of.isOne() && of != Victims.ZONE && (share > 0 || count > 0 || !regions.isEmpty() || !isInstant)) {
                throw new IllegalArgumentException(
                        "a group or a watched instance crashes at one round, without a share, a count or a region");
            }
            if (of == Victims.LEADERS && count > 0) {
                throw new IllegalArgumentException("a crash of leaders needs a share of the leaders, not a count");
            }
        }
    }

    /** A random zone is partitioned from all others. */
    @Kind(name = "cut", meaning = "a zone of a tree is partitioned from all others", example = "from: 10, to: 60")
    record CutOff(Rounds rounds) implements Fault {}

    /** Agents that crashed or left restart, and catch up from a few peers. */
    @Kind(name = "restart", meaning = "agents that crashed or left restart", example = "at: 30, kept: true")
    record Restart(
            Rounds rounds,

            @Key("whether agents retain the state that they had when they stopped")
            boolean kept,

            @Key("how many of them, drawn at random; 0 for all")
            int count,

            @Key("with `kept`, their disks are restored from copies that are this many rounds old")
            int backupAge,

            @Key("whether they get new IP addresses, as pods do; nothing responds at the old ones")
            boolean moved,

            @Key("without `kept`, whether they get new identities, as real agents do")
            boolean renewed,

            @Key("whether their seeds are the first three agents, instead of running ones")
            boolean staleSeeds,

            @Key("with `kept`, the fraction of their large values that their disks have lost")
            double valuesLost,

            @Region List<String> regions)
            implements Instant {
        public Restart {
            if (renewed && kept) {
                throw new IllegalArgumentException("renewed and kept exclude each other");
            }
            if (backupAge > 0 && !kept) {
                throw new IllegalArgumentException("backupAge needs kept");
            }
            if (valuesLost > 0 && !kept) {
                throw new IllegalArgumentException("valuesLost needs kept");
            }
        }

        /** Restarts all stopped agents. */
        public Restart(int at, boolean kept) {
            this(Rounds.at(at), kept, 0, 0, false, false, false, 0, List.of());
        }
    }

    /** Time passes without rounds: true time and all wall clocks jump ahead, and no timer does. */
    @Kind(
            name = "skip",
            meaning = "time passes without rounds: all wall clocks jump ahead together and stay right, and no timer"
                    + " moves",
            example = "at: 60, seconds: 172800")
    record Skip(
            Rounds rounds,

            @Key(value = "the time that passes, in s", byDefault = "3600", min = 1)
            int seconds) implements Instant {}

    /** An operator forgets the agents that have crashed, and the lost groups. */
    @Kind(name = "forget", meaning = "an operator forgets the crashed agents and the lost groups", example = "at: 60")
    record Forget(Rounds rounds) implements Instant {}

    /** The swarm is split in two. */
    @Kind(name = "partition", meaning = "the swarm is split in two", example = "from: 10, to: 60, share: 0.4")
    record Partition(
            Rounds rounds,

            @Key("the probability that an agent is on one side")
            double share,

            @Key("whether only the datagrams from that side are dropped")
            boolean oneWay,

            @Region List<String> regions)
            implements Fault {}

    /** The loss rate rises to {@code share}, 0 to 1. */
    @Kind(name = "loss", meaning = "datagrams are lost", example = "from: 10, to: 60, share: 0.3")
    record Loss(
            Rounds rounds,

            @Key("the fraction of datagrams lost, replacing `network.loss`")
            double share,

            @Region List<String> regions)
            implements Fault {}

    /** New agents join through a few members, until all places are occupied. */
    @Kind(name = "join", meaning = "new agents join", example = "from: 10, to: 15, perRound: 2")
    record Join(
            Rounds rounds,

            @Key(value = "the number of agents that join before each round", byDefault = "1")
            int perRound,

            @Key("the fraction of the running agents that join before each round, if that is more")
            double share,

            @Key("whether all join through the initial agents, as if they had the same seed list")
            boolean first)
            implements Fault {

        /** Returns how many agents join before a round, given the number of running agents and of occupied places. */
        public int joining(int running, int occupied, int places) {
            return Math.min(places - occupied, Math.max(perRound, (int) (running * share)));
        }

        /** Returns a copy that lasts until the swarm has grown from {@code agents} to {@code places}. */
        Fault until(int agents, int places) {
            int end = from();
            for (int running = agents; running < places && (perRound > 0 || running * share >= 1); end++) {
                running += joining(running, running, places);
            }
            return during(new Rounds(from(), end));
        }
    }

    /** Agents leave gracefully. */
    @Kind(name = "leave", meaning = "agents leave gracefully", example = "at: 10, share: 0.1")
    record Leave(
            Rounds rounds,
            @Share double share,
            @Key("the number of agents that leave") int count,

            @Key("whether agents leave in index order instead of at random")
            boolean inTurn,

            @Key("whether they keep a data directory, so that the swarm keeps tombstones for them")
            boolean kept,

            @Region List<String> regions)
            implements Instant {
        public Leave {
            if (inTurn && count == 0) {
                throw new IllegalArgumentException("inTurn needs a count");
            }
        }
    }

    /**
     * New agents join on empty disks. As soon as they are ready, as many of the oldest agents leave for good. The steps
     * are spread over the rounds, but each waits for the one before, so the last may come after {@code to}.
     */
    @Kind(
            name = "replace",
            meaning = "new agents join on empty disks, and as soon as they are ready, the oldest leave for good",
            example = "from: 10, to: 310, count: 3")
    record Replace(
            Rounds rounds,

            @Key(value = "the total number of agents that are replaced", byDefault = "1", min = 1, max = Key.AGENTS_MAX)
            int count,

            @Key(value = "the number in each step", byDefault = "1", min = 1, max = Key.AGENTS_MAX)
            int atOnce)
            implements Fault {
        public Replace {
            if (rounds.to() <= rounds.from()) {
                throw new IllegalArgumentException("a replacement needs at least one round");
            }
        }
    }

    /** A non-member without a key sends random and mutated datagrams to random agents, spoofing other agents. */
    @Kind(
            name = "hostile",
            meaning = "a non-member sends random and mutated datagrams",
            example = "from: 10, to: 60, perRound: 5")
    record Hostile(
            Rounds rounds,

            @Key(value = "datagrams per round", byDefault = "1")
            int perRound) implements Fault {}

    /** The wall clocks of some agents are set to wrong times, and corrected at the end. */
    @Kind(
            name = "clock",
            meaning = "clocks are set to wrong times",
            example = "from: 10, to: 60, share: 0.3, seconds: 3600")
    record Clock(
            Rounds rounds,
            @Key("the fraction of the running agents") double share,

            @Key(value = "the maximum offset of a clock in either direction, in s", byDefault = "60")
            int seconds,

            @Key("whether all are exactly that far ahead, as with one faulty time server")
            boolean together,

            @Region List<String> regions)
            implements Fault {}

    /** Machines are suspended. Datagrams to them are dropped, and they detect the pause when they resume. */
    @Kind(name = "sleep", meaning = "machines are suspended and resumed", example = "from: 10, to: 60, count: 3")
    record Sleep(
            Rounds rounds,
            @Share double share,
            @Count int count,

            @Key("whether they wake in another network; applies only with `network.obstacles`")
            boolean moved,

            @Region List<String> regions)
            implements Fault {}

    /** Agents are slow, as on an overloaded machine. Datagrams to them are queued. */
    @Kind(name = "slow", meaning = "agents are slow, as on a busy machine", example = "from: 10, to: 60, share: 0.2")
    record Slow(
            Rounds rounds,
            @Share double share,
            @Count int count,

            @Key(value = "slow agents run in one of every N rounds", byDefault = "3", min = 2, max = Key.ROUNDS_MAX)
            int oneRoundIn,

            @Region List<String> regions)
            implements Fault {}

    /** Agents stop running, as under SIGSTOP. Datagrams to them are queued. */
    @Kind(
            name = "pause",
            meaning = "agents stop running and their datagrams queue, as under SIGSTOP",
            example = "from: 10, to: 25, share: 0.5")
    record Pause(
            Rounds rounds,
            @Share double share,
            @Count int count,
            @Region List<String> regions) implements Fault {}

    /** Other work takes {@code share} of every core, on each machine with an agent in the regions. */
    @Kind(
            name = "load",
            meaning = "other work takes CPU time from the agents; needs `machines`",
            example = "from: 10, to: 60, share: 0.8")
    record Load(
            Rounds rounds,

            @Key(value = "the fraction of every core that it takes, below 1", byDefault = "0.5")
            double share,

            @Region List<String> regions)
            implements Fault {
        public Load {
            if (share <= 0 || share >= 1) {
                throw new IllegalArgumentException("a load needs a share above 0 and below 1");
            }
        }
    }

    /** Disks are full. The agents keep running, but a restart recovers only what was saved before the fault. */
    @Kind(
            name = "disk",
            meaning = "disks are full, so a restart recovers only what was saved earlier",
            example = "from: 10, to: 60, count: 3")
    record FullDisk(
            Rounds rounds,
            @Share double share,
            @Count int count,
            @Region List<String> regions) implements Fault {}

    /** The agents from which liars are drawn. */
    enum Role {
        /** Any agents. */
        AGENTS,
        /** The acting leaders of groups. */
        LEADERS,
        /** The nodes of groups, other than their leaders. */
        RELAYS,
        /** The members of one random group, other than its leader. */
        GROUP
    }

    /** Members with valid keys behave as Byzantine agents. {@code share} is a fraction of those with the role. */
    @Kind(
            name = "lie",
            meaning = "Byzantine members falsify liveness, their state, other agents' entries and leadership",
            example = "from: 10, to: 60, share: 0.1")
    record Lie(
            Rounds rounds,
            @Share double share,
            @Count int count,

            @Key(
                    value = "what they do; except with `tampering`, they lie until the run ends unless `to` is set,"
                            + " and are not counted as honest",
                    byDefault = "tampering")
            Behaviour behaviour,

            @Key(
                    value = "`agents`: any agents; `leaders`: group leaders; `relays`: the other nodes of groups;"
                            + " `group`: the followers of one group",
                    byDefault = "agents")
            Role of,

            @Region List<String> regions)
            implements Fault {
        /** The end of lies that last as long as the run. */
        public static final int NEVER = Key.ROUNDS_MAX;
    }
}
