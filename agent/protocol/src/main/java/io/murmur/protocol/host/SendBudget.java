package io.murmur.protocol.host;

import io.murmur.protocol.wire.DatagramLayout;

/**
 * The rate limit on an agent's outgoing datagrams, which no incoming traffic can make it exceed. It bounds both their
 * number and their size. Reserves are counted in datagrams of the maximum size.
 *
 * @param datagramsMax the maximum number of datagrams per interval; at least 1
 * @param payloadsMax how many of them may carry entries, fragments or chunks; at least 1
 * @param kept how many of them are reserved for urgent messages; 0 to 32,767, and less than {@link #capacity}
 * @param intervalNanos the length of an interval; positive
 * @param bytesMax the maximum number of bytes per interval, including {@link #OVERHEAD_BYTES} for each datagram; at
 *     least {@link #BYTES_MIN}
 */
public record SendBudget(int datagramsMax, int payloadsMax, int kept, long intervalNanos, int bytesMax) {
    /** What a datagram costs beyond its length: the IP and UDP headers, and encryption. */
    public static final int OVERHEAD_BYTES = 80;
    /** The cost of a datagram at the highest MTU that an agent supports. */
    static final int DATAGRAM_BYTES_MAX = 2_000 + OVERHEAD_BYTES;
    /** The smallest budget of an interval, which still fits an election. */
    public static final int BYTES_MIN = 24 * DATAGRAM_BYTES_MAX;

    private static final int BYTES_MAX = 1 << 30;
    private static final double NANOS_PER_SECOND = 1e9;

    public SendBudget {
        if (bytesMax < BYTES_MIN || bytesMax > BYTES_MAX) {
            throw new IllegalArgumentException("bytesMax " + bytesMax + " is not in " + BYTES_MIN + ".." + BYTES_MAX);
        }
        if (kept < 0 || kept > Short.MAX_VALUE || kept >= fitting(datagramsMax, bytesMax) || intervalNanos < 1) {
            throw new IllegalArgumentException(
                    "invalid send budget: " + datagramsMax + ", " + kept + " reserved, per " + intervalNanos + " ns");
        }
        if (payloadsMax < 1 || payloadsMax > datagramsMax) {
            throw new IllegalArgumentException("payloadsMax " + payloadsMax + " is not in 1.." + datagramsMax);
        }
    }

    /** Creates a budget that bounds only the number of datagrams. */
    public SendBudget(int datagramsMax, int payloadsMax, int kept, long intervalNanos) {
        this(datagramsMax, payloadsMax, kept, intervalNanos, BYTES_MAX);
    }

    /** Returns the budget of a flat swarm. A small reserve keeps a flooded agent responding to probes. */
    public static SendBudget ofDatagrams(int datagramsMax, long intervalNanos) {
        return new SendBudget(datagramsMax, datagramsMax, Math.min(datagramsMax / 32, Short.MAX_VALUE), intervalNanos);
    }

    /**
     * Returns the budget for a bandwidth. A third of what payloads may not use is reserved for urgent messages.
     *
     * @param datagramsMax a further limit on datagrams per interval, or 0 for none
     * @param payloadsMax a further limit on those with entries, or 0 for their usual share
     */
    public static SendBudget ofBandwidth(long bytesPerSecond, int datagramsMax, int payloadsMax, long intervalNanos) {
        int bytes = (int) Math.clamp(bytesPerSecond * (intervalNanos / NANOS_PER_SECOND), BYTES_MIN, BYTES_MAX);
        int datagrams = datagramsMax > 0 ? datagramsMax : bytes / (DatagramLayout.HEADER_BYTES + OVERHEAD_BYTES);
        int payloads = payloadsMax > 0 ? Math.min(payloadsMax, datagrams) : Math.max(1, payloadShare(datagrams));
        int spare = fitting(datagrams, bytes) - fitting(payloads, payloadShare(bytes));
        return new SendBudget(datagrams, payloads, Math.min(spare / 3, Short.MAX_VALUE), intervalNanos, bytes);
    }

    /** Returns the five eighths of a limit that payloads may use. The rest keeps the tree itself running. */
    private static int payloadShare(int limit) {
        return (int) (limit * 5L / 8);
    }

    /** Returns how many datagrams of any size fit into a number of datagrams and of bytes. */
    static int fitting(int datagrams, int bytes) {
        return Math.min(datagrams, bytes / DATAGRAM_BYTES_MAX);
    }

    /** Returns how many bytes per interval may be in datagrams with entries, fragments or chunks. */
    public int payloadBytesMax() {
        return payloadShare(bytesMax);
    }

    /** Returns how many datagrams of any size fit into an interval. More fit if they are small. */
    public int capacity() {
        return fitting(datagramsMax, bytesMax);
    }

    /** Returns how many of those may carry entries, fragments or chunks. */
    public int payloadCapacity() {
        return fitting(payloadsMax, payloadBytesMax());
    }

    /**
     * Returns how many datagrams are reserved for responses while entries are queued: half of the non-payload budget.
     */
    public int responseReserve() {
        return Math.max(0, capacity() - kept - payloadCapacity()) / 2;
    }
}
