package io.murmur.protocol.host;

/**
 * Enforces an agent's {@link SendBudget}. Part of each interval's budget is reserved for urgent messages. While entries
 * are queued, other datagrams also leave budget for those entries and for responses.
 *
 * <p>A datagram is charged its actual size, but capacity is reported in datagrams of the maximum size. A caller can
 * therefore rely on it, whatever it then sends.
 *
 * <p>Intervals are aligned to multiples of their length, so agents on the same clock share them.
 *
 * <p>Gossip keeps no state for the entries that the budget has left out, though a tree queues those that were
 * requested. The receiver recovers through the next offer, root mismatch or retry.
 */
public final class SendLimiter {
    /** The {@link #load} of an agent that used its entire budget. */
    public static final int LOAD_MAX = 1_000;

    private final AgentContext local;
    private final SendBudget budget;
    private long startNanos;
    private int sent;
    private int sentWithEntries;
    private int bytes;
    private int bytesWithEntries;
    private short sentUrgent;
    private short load;
    private short entriesWaiting;
    private short entriesWaitingNext;
    private short urgentMax;
    private short urgentMaxNext;

    SendLimiter(AgentContext local, SendBudget budget) {
        this.local = local;
        this.budget = budget;
        this.urgentMax = (short) budget.kept();
        this.urgentMaxNext = urgentMax;
    }

    public SendBudget budget() {
        return budget;
    }

    /**
     * Acquires budget for one datagram. Returns false if none is left in this interval.
     *
     * @param entries whether it carries or requests entries, and so may use the budget reserved for them
     */
    boolean acquire(int length, boolean entries) {
        if (entries ? available() <= 0 : !hasBudget()) {
            local.observe(new Event.Throttled());
            return false;
        }
        sent++;
        bytes += length + SendBudget.OVERHEAD_BYTES;
        return true;
    }

    /** Acquires budget for one urgent datagram: first from the urgent reserve, then from the regular budget. */
    boolean acquireUrgent(int length) {
        rollOver();
        if (sentUrgent < urgentMax) {
            sentUrgent++;
            bytes += length + SendBudget.OVERHEAD_BYTES;
            return true;
        }
        return acquire(length, false);
    }

    /** Records that the datagram just counted carries entries. */
    void countEntries(int length) {
        sentWithEntries++;
        bytesWithEntries += length + SendBudget.OVERHEAD_BYTES;
    }

    /** Returns whether another datagram may carry entries in this interval. */
    boolean acceptsEntries() {
        rollOver();
        return sentWithEntries == 0 || payloadsAvailable() > 0;
    }

    /** Returns whether a datagram without entries may be sent now. */
    public boolean hasBudget() {
        int available = available();
        if (entriesWaiting == 0) {
            return available > 0;
        }
        int waiting = Math.min(entriesWaiting - sentWithEntries, payloadsAvailable());
        return available > (waiting <= 0 ? 0 : waiting + budget.responseReserve());
    }

    /** Returns how many more datagrams of any size this interval's regular budget allows. */
    public int available() {
        rollOver();
        return Math.max(0, SendBudget.fitting(budget.datagramsMax() - sent, budget.bytesMax() - bytes) - urgentMax);
    }

    /** Returns how many more datagrams of any size this interval's payload budget allows. */
    public int payloadsAvailable() {
        rollOver();
        return SendBudget.fitting(budget.payloadsMax() - sentWithEntries, budget.payloadBytesMax() - bytesWithEntries);
    }

    /** Reserves budget for queued entries, from the next interval on. */
    public void reserveForEntries(int datagrams) {
        entriesWaitingNext = (short) Math.min(datagrams, Short.MAX_VALUE);
    }

    /**
     * Sets the urgent reserve, from the next interval on.
     *
     * @param datagrams 0 or more, and less than the budget's capacity
     */
    public void reserveForUrgent(int datagrams) {
        urgentMaxNext = (short) Math.min(datagrams, Short.MAX_VALUE);
    }

    /**
     * Sets the urgent reserve for the state of the agent's elections. During one it is half of the budget, because a
     * candidate sends a burst through relays that may be busy.
     */
    public void reserveForElection(boolean electing) {
        reserveForUrgent(electing ? budget.capacity() / 2 : budget.kept());
    }

    /** Returns this interval's capacity without the urgent reserve. */
    public int regularMax() {
        rollOver();
        return budget.capacity() - urgentMax;
    }

    /** Returns how much of {@link #regularMax} is used. Several small datagrams may count as one. */
    public int sent() {
        return regularMax() - available();
    }

    /** Returns the number of datagrams sent in this interval, excluding those from the urgent reserve. */
    public int datagrams() {
        rollOver();
        return sent;
    }

    /** Returns the share of the budget that the previous interval used, from 0 to {@link #LOAD_MAX}. */
    public int load() {
        rollOver();
        return load;
    }

    /** Returns the time until the next interval. */
    public long remainingNanos() {
        return budget.intervalNanos() - Math.floorMod(local.nowNanos(), budget.intervalNanos());
    }

    private short currentLoad() {
        long ofDatagrams = (long) LOAD_MAX * (sent + sentUrgent) / budget.datagramsMax();
        long ofBytes = Math.ceilDiv((long) LOAD_MAX * bytes, budget.bytesMax()); // any traffic is some load
        return (short) Math.max(ofDatagrams, ofBytes);
    }

    /** Rolls over to the interval of the current input, if necessary. */
    private void rollOver() {
        if (local.nowNanos() - startNanos >= budget.intervalNanos()) {
            startInterval(local.nowNanos());
        }
    }

    private void startInterval(long nowNanos) {
        long interval = budget.intervalNanos();
        boolean consecutive = nowNanos - startNanos < 2 * interval;
        load = consecutive ? currentLoad() : 0;
        startNanos = consecutive ? startNanos + interval : nowNanos - Math.floorMod(nowNanos, interval);
        sent = 0;
        sentUrgent = 0;
        sentWithEntries = 0;
        bytes = 0;
        bytesWithEntries = 0;
        entriesWaiting = entriesWaitingNext;
        urgentMax = urgentMaxNext;
    }
}
