package io.murmur.protocol.gossip;

import io.murmur.protocol.host.Spread;
import io.murmur.protocol.sync.Synchronisation;

/**
 * The gossip settings.
 *
 * @param fanout the number of peers per round; 0 derives it from the swarm size and the observed loss
 * @param intervalNanos the time between rounds while the swarm is active
 * @param newsIntervalNanos the minimum time between rounds that send fresh updates
 * @param hotIntervalNanos the time between rounds while rumours are being retransmitted
 * @param quietRounds the number of rounds without a difference after which the agent backs off
 * @param quietIntervalNanosMax the maximum time between rounds after back-off
 * @param uniformShare the fraction of peers drawn uniformly, 0..1; the rest are biased towards fast, reliable peers
 * @param newsMax the number of unsent rumours at which writes are rejected as busy
 * @param datagramsPerContact the maximum number of datagrams per peer and round
 * @param repairsPerInterval the maximum number of trie comparisons started per interval
 * @param driftNanosMax how far a version may be ahead of this agent's clock
 * @param tombstoneNanos the retention period: how long a tombstone is kept before it may be collected
 * @param horizonNanos how long a tombstone is kept unless room is short; with 0, only until every member has it
 * @param contentBytesMax large values up to this size are fetched eagerly, larger ones on demand
 * @param convergenceSamples the sample size of the convergence estimate; 0 disables it
 */
public record GossipSettings(
        int fanout,
        long intervalNanos,
        long newsIntervalNanos,
        long hotIntervalNanos,
        int quietRounds,
        long quietIntervalNanosMax,
        double uniformShare,
        int newsMax,
        int datagramsPerContact,
        int repairsPerInterval,
        long driftNanosMax,
        long tombstoneNanos,
        long horizonNanos,
        long contentBytesMax,
        int convergenceSamples)
        implements Synchronisation.Timing {
    /** The maximum fanout. */
    public static final int FANOUT_MAX = Spread.FANOUT_MAX;

    private static final long MILLI = 1_000_000L;

    public GossipSettings {
        if (fanout < 0 || fanout > FANOUT_MAX) {
            throw new IllegalArgumentException("fanout " + fanout + " is not in 0.." + FANOUT_MAX);
        }
        if (uniformShare < 0 || uniformShare > 1) {
            throw new IllegalArgumentException("uniform share " + uniformShare + " is not in 0..1");
        }
        if (intervalNanos < MILLI || newsIntervalNanos < 0 || hotIntervalNanos < MILLI) {
            throw new IllegalArgumentException("a gossip interval is shorter than a millisecond");
        }
    }

    /** Returns the defaults for a local network, with a round every 200 ms. */
    public static GossipSettings lan() {
        return new GossipSettings(
                0,
                200 * MILLI,
                5 * MILLI,
                20 * MILLI,
                15,
                8_000 * MILLI,
                0.5,
                512,
                16,
                8,
                10_000 * MILLI,
                3_600_000 * MILLI,
                30 * 86_400_000L * MILLI,
                1 << 20,
                64);
    }

    /** Returns a copy that backs off at once, for agents that get updates by multicast and gossip only for repair. */
    public GossipSettings withoutQuietRounds() {
        return new GossipSettings(
                fanout,
                intervalNanos,
                newsIntervalNanos,
                hotIntervalNanos,
                0,
                quietIntervalNanosMax,
                uniformShare,
                newsMax,
                datagramsPerContact,
                repairsPerInterval,
                driftNanosMax,
                tombstoneNanos,
                horizonNanos,
                contentBytesMax,
                convergenceSamples);
    }

    /** Returns the age below which even an agent that is nearly full keeps a tombstone. */
    public long tombstoneNanosMin() {
        return horizonNanos == 0 ? tombstoneNanos : Math.min(tombstoneNanos, driftNanosMax + 50_000 * MILLI);
    }
}
