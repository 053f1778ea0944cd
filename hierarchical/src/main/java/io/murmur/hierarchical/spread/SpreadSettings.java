package io.murmur.hierarchical.spread;

import io.murmur.protocol.host.SendBudget;
import java.util.List;

/**
 * The multicast settings.
 *
 * @param payloadsMax the limit on datagrams with entries per interval; at least 1
 * @param datagramsMax the limit on all datagrams per interval; at least {@code payloadsMax}
 * @param copies how many nodes of a group receive an update from outside, the leader first; 1..16
 * @param starters the maximum number of parent-unit nodes to which a writer sends an update; 1..16
 * @param resendNanos the initial retransmission timeout, which doubles on each retry; at least 1 ms. It should be at
 *     least one interval, because an acknowledgement may be deferred to the next
 * @param attemptsMax the maximum number of transmissions of a job; 1..16
 * @param announcements the fan-out of each round of announcements
 * @param announcementNanos the time between those rounds
 * @param waitingMax the number of queued payloads at which writes are rejected; at least 1
 * @param announcedMax the number of concurrent announcements at which writes are rejected; at least 1
 * @param directMax in a single group with at most this many peers, a writer pushes to all of them directly and gossip
 *     does the rest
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
        int directMax) {
    private static final long MILLI = 1_000_000L;

    public SpreadSettings {
        if (payloadsMax < 1 || resendNanos < MILLI || announcementNanos < MILLI) {
            throw new IllegalArgumentException("payloadsMax must be positive, and multicast intervals at least 1ms");
        }
        if (attemptsMax < 1 || attemptsMax > 16) {
            throw new IllegalArgumentException("attemptsMax must be 1 to 16: " + attemptsMax);
        }
        if (waitingMax < 1 || announcedMax < 1) {
            throw new IllegalArgumentException("waitingMax and announcedMax must be positive");
        }
        if (datagramsMax < payloadsMax) {
            throw new IllegalArgumentException("payloadsMax " + payloadsMax + " exceeds datagramsMax " + datagramsMax);
        }
        if (copies < 1 || copies > 16 || starters < 1 || starters > 16) {
            throw new IllegalArgumentException("copies and starters must be 1 to 16: " + copies + ", " + starters);
        }
        announcements = List.copyOf(announcements);
    }

    /**
     * Returns how many datagrams per interval are reserved for elections. While a group is leaderless this is half of
     * the limit, because a candidate sends a burst through relays that may be busy.
     *
     * @param led whether all of the agent's groups have a leader
     */
    public int urgentMax(boolean led) {
        return led ? (datagramsMax - payloadsMax) / 3 : datagramsMax / 2;
    }

    /** Returns the send limit per interval. */
    public SendBudget allowance(long intervalNanos) {
        return new SendBudget(datagramsMax, payloadsMax, urgentMax(true), intervalNanos);
    }

    /** Returns these settings with other send limits. */
    public SpreadSettings withBounds(int payloads, int datagrams) {
        return new SpreadSettings(
                payloads,
                datagrams,
                copies,
                starters,
                resendNanos,
                attemptsMax,
                announcements,
                announcementNanos,
                waitingMax,
                announcedMax,
                directMax);
    }

    /** Returns the defaults for a local network. */
    public static SpreadSettings lan() {
        return new SpreadSettings(20, 32, 7, 16, 200 * MILLI, 4, List.of(4, 2), 20 * MILLI, 80, 1_024, 12);
    }
}
