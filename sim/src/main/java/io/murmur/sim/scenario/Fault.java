package io.murmur.sim.scenario;

import io.murmur.sim.liar.Behaviour;
import java.util.List;

/**
 * An injected fault or membership change. It either happens before one round, or lasts from round {@code from},
 * inclusive, to round {@code to}, exclusive.
 *
 * <p>Where a fault has both, {@code count} is a number of agents, and {@code share} is a fraction of the running
 * agents, 0 to 1, that applies if {@code count} is 0.
 */
public sealed interface Fault {
    /** Returns the first affected round. */
    int from();

    /** Returns the first round that is no longer affected. */
    int to();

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
        return this instanceof Lie lie && lie.behaviour.isDishonest() && lie.to == Lie.NEVER;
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

    /** Returns a copy that is delayed by a number of rounds. */
    default Fault delayedBy(int rounds) {
        int start = from() + rounds;
        int end = to() + rounds;
        return switch (this) {
            case Crash crash -> new Crash(start, end, crash.share, crash.count, crash.of, crash.regions);
            case CutOff _ -> new CutOff(start, end);
            case Restart restart ->
                new Restart(
                        start,
                        restart.kept,
                        restart.count,
                        restart.backupAge,
                        restart.moved,
                        restart.renewed,
                        restart.staleSeeds,
                        restart.valuesLost,
                        restart.regions);
            case Forget _ -> new Forget(start);
            case Skip skip -> new Skip(start, skip.seconds);
            case Partition cut -> new Partition(start, end, cut.share, cut.oneWay, cut.regions);
            case Loss loss -> new Loss(start, end, loss.share, loss.regions);
            case Join join -> new Join(start, end, join.perRound, join.share, join.first);
            case Leave leave -> new Leave(start, leave.share, leave.count, leave.inTurn, leave.kept, leave.regions);
            case Replace replace -> new Replace(start, end, replace.count, replace.atOnce);
            case Hostile hostile -> new Hostile(start, end, hostile.perRound);
            case Clock clock -> new Clock(start, end, clock.share, clock.seconds, clock.together, clock.regions);
            case Sleep sleep -> new Sleep(start, end, sleep.share, sleep.count, sleep.moved, sleep.regions);
            case Slow slow -> new Slow(start, end, slow.share, slow.count, slow.oneRoundIn, slow.regions);
            case Pause pause -> new Pause(start, end, pause.share, pause.count, pause.regions);
            case Load load -> new Load(start, end, load.share, load.regions);
            case FullDisk disk -> new FullDisk(start, end, disk.share, disk.count, disk.regions);
            case Lie lie ->
                new Lie(
                        start,
                        lie.isPermanent() ? lie.to : end,
                        lie.share,
                        lie.count,
                        lie.behaviour,
                        lie.of,
                        lie.regions);
        };
    }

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
    record Crash(int from, int to, double share, int count, Victims of, List<String> regions) implements Fault {
        public Crash {
            if (of == Victims.ZONE && (share > 0 || count > 0 || !regions.isEmpty())) {
                throw new IllegalArgumentException("a zone crashes as a whole, without a share, a count or a region");
            }
            if (of.isOne() && of != Victims.ZONE && (share > 0 || count > 0 || !regions.isEmpty() || to != from + 1)) {
                throw new IllegalArgumentException(
                        "a group or a watched instance crashes at one round, without a share, a count or a region");
            }
            if (of == Victims.LEADERS && count > 0) {
                throw new IllegalArgumentException("a crash of leaders needs a share of the leaders, not a count");
            }
        }

        /** Crashes {@code count} agents in one round. */
        public static Crash at(int round, int count) {
            return new Crash(round, round + 1, 0, count, Victims.AGENTS, List.of());
        }
    }

    /** A random zone is partitioned from all others. */
    record CutOff(int from, int to) implements Fault {}

    /**
     * Agents that crashed or left restart, and catch up from a few peers.
     *
     * @param kept whether they retain the state that they had when they stopped
     * @param count how many, drawn at random; 0 for all
     * @param backupAge if positive, their disks are restored from copies that are this many rounds old
     * @param moved whether they get new addresses
     * @param renewed whether they get new identities, as real agents do on empty disks
     * @param staleSeeds whether their seeds are the first agents, running or not
     * @param valuesLost the fraction of their large values that their disks have lost
     */
    record Restart(
            int at,
            boolean kept,
            int count,
            int backupAge,
            boolean moved,
            boolean renewed,
            boolean staleSeeds,
            double valuesLost,
            List<String> regions)
            implements Fault {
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
            this(at, kept, 0, 0, false, false, false, 0, List.of());
        }

        @Override
        public int from() {
            return at;
        }

        @Override
        public int to() {
            return at + 1;
        }
    }

    /** Time passes without rounds: true time and all wall clocks jump ahead, and no timer does. */
    record Skip(int at, int seconds) implements Fault {
        @Override
        public int from() {
            return at;
        }

        @Override
        public int to() {
            return at + 1;
        }
    }

    /** An operator forgets the agents that have crashed, and the lost groups. */
    record Forget(int at) implements Fault {
        @Override
        public int from() {
            return at;
        }

        @Override
        public int to() {
            return at + 1;
        }
    }

    /**
     * The swarm is split in two.
     *
     * @param share the expected fraction of agents on the near side, 0 to 1
     * @param oneWay whether only datagrams from the near side to the far side are dropped
     */
    record Partition(int from, int to, double share, boolean oneWay, List<String> regions) implements Fault {}

    /** The loss rate rises to {@code share}, 0 to 1. */
    record Loss(int from, int to, double share, List<String> regions) implements Fault {}

    /**
     * New agents join through a few members, until all places are occupied.
     *
     * @param perRound the minimum number that join before each round
     * @param share the fraction of the running agents that join before each round, if that is more; 0 to 1
     * @param first whether all join through the initial agents, as if they had the same seed list
     */
    record Join(int from, int to, int perRound, double share, boolean first) implements Fault {
        /** Creates a fault in which each agent joins through different members. */
        public Join(int from, int to, int perRound, double share) {
            this(from, to, perRound, share, false);
        }

        /** Returns how many agents join before a round, given the number of running agents and of occupied places. */
        public int joining(int running, int occupied, int places) {
            return Math.min(places - occupied, Math.max(perRound, (int) (running * share)));
        }

        /** Returns a copy that lasts until the swarm has grown from {@code agents} to {@code places}. */
        Join until(int agents, int places) {
            int rounds = 0;
            for (int running = agents; running < places && (perRound > 0 || running * share >= 1); rounds++) {
                running += joining(running, running, places);
            }
            return new Join(from, from + rounds, perRound, share, first);
        }
    }

    /**
     * Agents leave gracefully.
     *
     * @param inTurn whether agents leave in index order instead of at random
     * @param kept whether they keep a data directory
     */
    record Leave(int at, double share, int count, boolean inTurn, boolean kept, List<String> regions) implements Fault {
        public Leave {
            if (inTurn && count == 0) {
                throw new IllegalArgumentException("inTurn needs a count");
            }
        }

        public Leave(int at, double share, int count, boolean inTurn, List<String> regions) {
            this(at, share, count, inTurn, false, regions);
        }

        /** Creates a fault in which a fraction of the agents leave. */
        public Leave(int at, double share) {
            this(at, share, 0, false, List.of());
        }

        @Override
        public int from() {
            return at;
        }

        @Override
        public int to() {
            return at + 1;
        }
    }

    /**
     * New agents join on empty disks. As soon as they are ready, as many of the oldest agents leave for good. The steps
     * are spread over the rounds, but each waits for the one before, so the last may come after {@code to}.
     *
     * @param count the total number of agents to replace
     * @param atOnce the number in each step
     */
    record Replace(int from, int to, int count, int atOnce) implements Fault {
        public Replace {
            if (to <= from) {
                throw new IllegalArgumentException("a replacement needs at least one round");
            }
        }
    }

    /** A non-member without a key sends random and mutated datagrams to random agents, spoofing other agents. */
    record Hostile(int from, int to, int perRound) implements Fault {}

    /**
     * The wall clocks of some agents are set to wrong times, and corrected at the end.
     *
     * @param share the fraction of the running agents, 0 to 1
     * @param seconds the maximum offset in either direction; each clock gets its own
     * @param together whether all get exactly that offset instead, as from one faulty time server
     */
    record Clock(int from, int to, double share, int seconds, boolean together, List<String> regions)
            implements Fault {}

    /** Machines are suspended. Datagrams to them are dropped, and they detect the pause when they resume. */
    record Sleep(int from, int to, double share, int count, boolean moved, List<String> regions) implements Fault {}

    /**
     * Agents are slow, as on an overloaded machine. Datagrams to them are queued.
     *
     * @param oneRoundIn they run in one of every {@code oneRoundIn} rounds
     */
    record Slow(int from, int to, double share, int count, int oneRoundIn, List<String> regions) implements Fault {}

    /** Agents stop running, as under SIGSTOP. Datagrams to them are queued. */
    record Pause(int from, int to, double share, int count, List<String> regions) implements Fault {}

    /** Other work takes {@code share} of every core, on each machine with an agent in the regions. */
    record Load(int from, int to, double share, List<String> regions) implements Fault {
        public Load {
            if (share <= 0 || share >= 1) {
                throw new IllegalArgumentException("a load needs a share above 0 and below 1");
            }
        }
    }

    /** Disks are full. The agents keep running, but a restart recovers only what was saved before the fault. */
    record FullDisk(int from, int to, double share, int count, List<String> regions) implements Fault {}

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
    record Lie(int from, int to, double share, int count, Behaviour behaviour, Role of, List<String> regions)
            implements Fault {
        /** The end of lies that last as long as the run. */
        public static final int NEVER = ScenarioKeys.ROUNDS_MAX;

        /** Creates a fault in which any agents tamper with their datagrams. */
        public Lie(int from, int to, double share, int count, List<String> regions) {
            this(from, to, share, count, Behaviour.TAMPERING, Role.AGENTS, regions);
        }
    }
}
