package io.murmur.protocol.gossip;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Version;

/**
 * Measures the age of entries that arrive directly from their writer. The delay grows under load, as datagrams queue at
 * busy agents. In a small swarm a writer pushes to every member, so an entry younger than this delay is still in flight
 * and a repair would only duplicate it. Clock skew is indistinguishable from delay, and has the same effect.
 *
 * <p>The estimate is the maximum over the current and the previous window.
 */
final class DeliveryDelay {
    /** The length of a window, in gossip intervals. */
    private static final int WINDOW = 5;
    /** The minimum number of entries in two windows that counts as a stream. */
    private static final int STREAM_MIN = 16;

    /** The number of entries in a window for which a batch may wait one hot interval. */
    private static final int ENTRIES_PER_BATCH_INTERVAL = 250;

    private static final int BATCH_INTERVALS_MAX = 3;

    private final AgentContext local;
    private final GossipSettings settings;
    private long seenNanos = Long.MIN_VALUE / 2;
    private char longestMillis;
    private char earlierMillis;
    private char count;
    private char earlierCount;

    DeliveryDelay(AgentContext local, GossipSettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Records the delay of an entry that arrived directly from its writer. */
    void sample(long delayNanos) {
        long passed = windowsPassed();
        if (passed > 0) {
            earlierMillis = passed == 1 ? longestMillis : 0;
            earlierCount = passed == 1 ? count : 0;
            longestMillis = 0;
            count = 0;
        }
        longestMillis = (char) Math.clamp(delayNanos / NANOS_PER_MILLI, longestMillis, Character.MAX_VALUE);
        count = (char) Math.min(count + 1, Character.MAX_VALUE);
        seenNanos = local.nowNanos();
    }

    private long nanos() {
        return NANOS_PER_MILLI
                * switch ((int) Math.min(windowsPassed(), 2)) {
                    case 0 -> Math.max(longestMillis, earlierMillis);
                    case 1 -> longestMillis;
                    default -> 0;
                };
    }

    private long windowsPassed() {
        long window = WINDOW * settings.intervalNanos();
        return Math.floorDiv(local.nowNanos(), window) - Math.floorDiv(seenNanos, window);
    }

    /** Returns whether updates are streaming in from writers, so that most differences from a peer are in flight. */
    boolean streaming() {
        return count + earlierCount >= STREAM_MIN
                && local.nowNanos() - seenNanos < settings.hotIntervalNanos() + nanos()
                && direct();
    }

    /**
     * Returns how long a writer in a stream collects entries for one datagram. Every round costs every member a wake-up,
     * a signature and a root, so a heavier stream gets fewer and larger rounds.
     */
    long batchNanos() {
        int intervals = Math.max(count, earlierCount) / ENTRIES_PER_BATCH_INTERVAL;
        return Math.clamp(intervals, 1, BATCH_INTERVALS_MAX) * settings.hotIntervalNanos();
    }

    /** Returns whether an entry of this version is probably still in flight from its writer. */
    boolean inFlight(long version) {
        if (!direct()) {
            return false; // in a larger swarm, dissemination relies on exchanges
        }
        long age = local.wallNanos() - Version.millis(version) * NANOS_PER_MILLI;
        return age < settings.intervalNanos() + 2 * nanos();
    }

    private boolean direct() {
        return local.tools()
                .round()
                .spread(settings.fanout(), Math.max(1, local.peers()), 0)
                .direct();
    }
}
