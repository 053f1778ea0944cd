package io.murmur.hierarchical.tree.spread;

import io.murmur.protocol.host.SendBudget;
import java.util.List;

/**
 * The multicast settings.
 *
 * @param payloadsMax a further limit on datagrams with entries per interval, or 0 for none
 * @param datagramsMax a further limit on all datagrams per interval, at least {@code payloadsMax}; or 0 for none
 * @param copies how many nodes of a group receive an update from outside, the leader first; 1..16
 * @param starters the maximum number of parent-unit nodes to which a writer sends an update; 1..16
 * @param resendNanos the initial retransmission timeout, which doubles on each retry; at least 1 ms. It should be at
 *     least one interval, because an acknowledgement may be deferred to the next
 * @param attemptsMax the maximum number of transmissions of a job; 1..16
 * @param announcements the fan-out of each round of announcements
 * @param announcementNanos the time between those rounds
 * @param waitingMax the number of queued payloads at which writes are rejected, unless one interval can send more; at
 *     least 1
 * @param announcedMax the number of concurrent announcements at which writes are rejected; at least 1
 * @param directMax in a single group with at most this many peers, a writer pushes to all of them directly and gossip
 *     does the rest
 * @param bandwidth the send limit in bytes per second; at least {@link #BANDWIDTH_MIN}
 */
public record SpreadSettings(
        int payloadsMax,
        int datagramsMax,
        int copies,
        int starters,
        long resendNanos,
        int attemptsMax,
        List<Integer> announcements,
        long announcementNanos,
        int waitingMax,
        int announcedMax,
        int directMax,
        long bandwidth) {
    /** The lowest send limit, in bytes per second. */
    public static final int BANDWIDTH_MIN = 256 * 1_024;

    private static final long BANDWIDTH = 8L << 20;
    private static final int FANOUT = 20;
    private static final long MILLI = 1_000_000L;

    public SpreadSettings {
        if (resendNanos < MILLI || announcementNanos < MILLI) {
            throw new IllegalArgumentException("multicast intervals must be at least 1ms");
        }
        if (bandwidth < BANDWIDTH_MIN) {
            throw new IllegalArgumentException("bandwidth must be at least " + BANDWIDTH_MIN + ": " + bandwidth);
        }
        if (payloadsMax < 0 || datagramsMax < 0) {
            throw new IllegalArgumentException("payloadsMax and datagramsMax must not be negative");
        }
        if (attemptsMax < 1 || attemptsMax > 16) {
            throw new IllegalArgumentException("attemptsMax must be 1 to 16: " + attemptsMax);
        }
        if (waitingMax < 1 || announcedMax < 1) {
            throw new IllegalArgumentException("waitingMax and announcedMax must be positive");
        }
        if (datagramsMax > 0 && datagramsMax < payloadsMax) {
            throw new IllegalArgumentException("payloadsMax " + payloadsMax + " exceeds datagramsMax " + datagramsMax);
        }
        if (copies < 1 || copies > 16 || starters < 1 || starters > 16) {
            throw new IllegalArgumentException("copies and starters must be 1 to 16: " + copies + ", " + starters);
        }
        announcements = List.copyOf(announcements);
    }

    /** Returns the send limit per interval. */
    public SendBudget allowance(long intervalNanos) {
        return SendBudget.ofBandwidth(bandwidth, datagramsMax, payloadsMax, intervalNanos);
    }

    /** Returns to how many agents a job is divided. Only a limit that an interval could not fit them in lowers it. */
    public int fanout() {
        return payloadsMax == 0 ? FANOUT : Math.min(FANOUT, payloadsMax);
    }

    /**
     * Returns how many positions the starters of a multicast cover in one hop. It determines the positions of a unit,
     * so agents of all releases must derive the same number from the same configuration.
     */
    long reach() {
        return (long) starters * (payloadsMax == 0 ? FANOUT : payloadsMax);
    }

    /** Returns the defaults for a local network. */
    public static SpreadSettings lan() {
        return new SpreadSettings(0, 0, 7, 16, 200 * MILLI, 4, List.of(4, 2), 20 * MILLI, 80, 4_096, 12, BANDWIDTH);
    }
}
