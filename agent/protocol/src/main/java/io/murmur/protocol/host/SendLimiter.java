package io.murmur.protocol.host;

/**
 * Enforces an agent's {@link SendBudget}. Part of each interval's budget is reserved for urgent messages. While entries
 * are queued, other datagrams also leave budget for those entries and for responses.
 *
 * <p>Intervals are aligned to multiples of their length, so agents on the same clock share them.
 */
public final class SendLimiter {
    private final AgentContext local;
    private final SendBudget budget;
    private long startNanos;
    private int sent;
    private int sentUrgent;
    private int sentWithEntries;
    private int sentBefore;
    private int entriesWaiting;
    private int entriesWaitingNext;
    private short urgentMax;
    private short urgentMaxNext;

    SendLimiter(AgentContext local, SendBudget budget) {
        this.local = local;
        this.budget = budget;
        this.urgentMax = (short) budget.kept();
        this.urgentMaxNext = urgentMax;
    }

    /**
     * Acquires budget for one datagram. Returns false if none is left in this interval.
     *
     * @param entries whether it carries or requests entries, and so may use the budget reserved for them
     */
    boolean acquire(boolean entries) {
        if (sent() >= limit(entries)) {
            local.observe(new Event.Throttled());
            return false;
        }
        sent++;
        return true;
    }

    /** Acquires budget for one urgent datagram: first from the urgent reserve, then from the regular budget. */
    boolean acquireUrgent() {
        rollOver();
        if (sentUrgent < urgentMax) {
            sentUrgent++;
            return true;
        }
        return acquire(false);
    }

    /** Records that the datagram just counted carries entries. */
    void countEntries() {
        sentWithEntries++;
    }

    /** Returns whether another datagram may carry entries in this interval. */
    boolean acceptsEntries() {
        return sentWithEntries() < budget.payloadsMax();
    }

    /** Returns whether a datagram without entries may be sent now. */
    public boolean hasBudget() {
        return sent() < limit(false);
    }

    /** Returns the limit that applies to the next datagram. */
    private int limit(boolean entries) {
        int regular = regularMax();
        int waiting = entriesWaiting - sentWithEntries;
        return entries || waiting <= 0 ? regular : regular - waiting - budget.responseReserve();
    }

    /** Reserves budget for queued entries, from the next interval on. */
    public void reserveForEntries(int datagrams) {
        entriesWaitingNext = datagrams;
    }

    /**
     * Sets the urgent reserve, from the next interval on.
     *
     * @param datagrams 0 to 32,767, and less than the total budget
     */
    public void reserveForUrgent(int datagrams) {
        urgentMaxNext = (short) datagrams;
    }

    /** Returns this interval's budget without the urgent reserve. */
    public int regularMax() {
        rollOver();
        return budget.datagramsMax() - urgentMax;
    }

    /** Returns the number of datagrams sent in this interval, excluding those from the urgent reserve. */
    public int sent() {
        rollOver();
        return sent;
    }

    /** Returns the number of datagrams with entries sent in this interval. */
    public int sentWithEntries() {
        rollOver();
        return sentWithEntries;
    }

    /** Returns the total number of datagrams sent in the previous interval. */
    public int sentBefore() {
        rollOver();
        return sentBefore;
    }

    /** Returns the time until the next interval. */
    public long remainingNanos() {
        return budget.intervalNanos() - Math.floorMod(local.nowNanos(), budget.intervalNanos());
    }

    int prefetch() {
        return sent;
    }

    /** Rolls over to the interval of the current input, if necessary. */
    private void rollOver() {
        long nowNanos = local.nowNanos();
        long passedNanos = nowNanos - startNanos;
        if (passedNanos >= budget.intervalNanos()) {
            sentBefore = passedNanos < 2 * budget.intervalNanos() ? sent + sentUrgent : 0;
            startNanos = nowNanos - Math.floorMod(nowNanos, budget.intervalNanos());
            sent = 0;
            sentUrgent = 0;
            sentWithEntries = 0;
            entriesWaiting = entriesWaitingNext;
            urgentMax = urgentMaxNext;
        }
    }
}
