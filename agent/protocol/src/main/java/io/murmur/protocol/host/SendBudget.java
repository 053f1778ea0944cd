package io.murmur.protocol.host;

/**
 * The rate limit on an agent's outgoing datagrams, which no incoming traffic can make it exceed.
 *
 * @param datagramsMax the maximum number of datagrams per interval; at least 1
 * @param payloadsMax how many of them may carry entries, fragments or chunks; at least 1
 * @param kept how many of them are reserved for urgent messages; 0 to 32,767, and less than {@code datagramsMax}
 * @param intervalNanos the length of an interval; positive
 */
public record SendBudget(int datagramsMax, int payloadsMax, int kept, long intervalNanos) {
    public SendBudget {
        if (datagramsMax < 1 || kept < 0 || kept > Short.MAX_VALUE || kept >= datagramsMax || intervalNanos < 1) {
            throw new IllegalArgumentException(
                    "invalid send budget: " + datagramsMax + ", " + kept + " reserved, per " + intervalNanos + " ns");
        }
        if (payloadsMax < 1 || payloadsMax > datagramsMax) {
            throw new IllegalArgumentException("payloadsMax " + payloadsMax + " is not in 1.." + datagramsMax);
        }
    }

    /** Creates a budget without a separate payload limit or an urgent reserve. */
    public SendBudget(int datagramsMax, long intervalNanos) {
        this(datagramsMax, datagramsMax, 0, intervalNanos);
    }

    /**
     * Returns how many datagrams are reserved for responses while entries are queued: half of the non-payload budget.
     */
    public int responseReserve() {
        return Math.max(0, datagramsMax - kept - payloadsMax) / 2;
    }
}
