package io.murmur.protocol.host;

/** The timer kinds of the protocol extensions. The kind routes an expired timer to the component that scheduled it. */
public final class TimerKinds {
    /** The election at level 0. The election at level n uses this kind plus n. */
    public static final int ELECTION = Timer.EXTENSION;

    /** Sends and retransmits multicast jobs. */
    public static final int MULTICAST = Timer.EXTENSION + 16;
    /** The next round of announcements. */
    public static final int ANNOUNCEMENTS = Timer.EXTENSION + 17;
    /** The periodic tick: group maintenance and the report to the leader. */
    public static final int TICK = Timer.EXTENSION + 18;
    /** Sends queued split and merge orders. */
    public static final int ORDERS = Timer.EXTENSION + 19;
    /** The timeout of a count request. */
    public static final int COUNT = Timer.EXTENSION + 20;
    /** Requests offered entries that have not arrived. */
    public static final int OFFERS = Timer.EXTENSION + 21;

    /** Maintenance ahead of the tick, while groups split. */
    public static final int EXPEDITED = Timer.EXTENSION + 23;

    /** The retries and deadlines of gathers. */
    public static final int GATHER = Timer.EXTENSION + 22;
    /** The refresh of the service index. */
    public static final int INDEX = Timer.EXTENSION + 24;

    /** The timers of a switch from a flat swarm to a tree. */
    public static final int BRIDGE = Timer.EXTENSION + 29;

    /** A leaving agent's check whether its group ends with it. */
    public static final int GROUP_LEAVE = Timer.EXTENSION + 27;

    /** Probes owners of expiring keys, and starts the search for an agent. */
    public static final int VALUES = Timer.EXTENSION + 30;

    /** The voters' periodic tick while a question is open. */
    public static final int DECISIONS = Timer.EXTENSION + 32;
    /** A timeout within an agreement round. */
    public static final int AGREEMENT = Timer.EXTENSION + 33;

    /** Deletes the superseded parts of sets, maps, maxima and minima. */
    public static final int MERGING = Timer.EXTENSION + 48;

    /** Writes and folds the shares of counters. */
    public static final int COUNTERS = Timer.EXTENSION + 49;

    /** The next work of any census. */
    public static final int CENSUS = Timer.EXTENSION + 44;

    private TimerKinds() {}
}
