package io.murmur.protocol.host;

/**
 * Limits how many datagrams an agent sends in one interval. Some of them are kept for urgent messages. While entries
 * wait to be sent, other datagrams leave room for them and for answers.
 *
 * <p>Intervals begin at the multiples of their length, so all agents of one clock share them.
 */
public final class SendLimiter {
    private final AgentContext local;
    private final Allowance allowance;
    private long beganNanos;
    private int sent;
    private int sentUrgent;
    private int sentWithEntries;
    private int sentBefore;
    private int entriesWaiting;
    private int entriesWaitingNext;
    private short urgentMax;
    private short urgentMaxNext;

    SendLimiter(AgentContext local, Allowance allowance) {
        this.local = local;
        this.allowance = allowance;
        this.urgentMax = (short) allowance.kept();
        this.urgentMaxNext = urgentMax;
    }

    // --- what the agent sends --------------------------------------------------------------------------------------

    /**
     * Counts one more datagram. Returns false if there is no room for it in this interval.
     *
     * @param entries whether it may take the room of waiting entries, because it carries some or asks for some
     */
    boolean take(boolean entries) {
        if (sent() >= room(entries)) {
            local.observe(new Event.Throttled());
            return false;
        }
        sent++;
        return true;
    }

    /** Counts one more urgent datagram. It takes the room that is kept for those first, and then that of all others. */
    boolean takeUrgent() {
        begin();
        if (sentUrgent < urgentMax) {
            sentUrgent++;
            return true;
        }
        return take(false);
    }

    /** Notes that the datagram just counted carries entries. */
    void countEntries() {
        sentWithEntries++;
    }

    /** Returns whether another datagram may carry entries in this interval. */
    boolean takesEntries() {
        return sentWithEntries() < allowance.payloadsMax();
    }

    /** Returns whether a datagram without entries may be sent now. */
    public boolean hasRoom() {
        return sent() < room(false);
    }

    /** Returns how many datagrams may have been sent before one more. */
    private int room(boolean entries) {
        int regular = regularMax();
        int waiting = entriesWaiting - sentWithEntries;
        return entries || waiting <= 0 ? regular : regular - waiting - allowance.answers();
    }

    // --- what is kept free -----------------------------------------------------------------------------------------

    /** Keeps room in the next interval for datagrams with entries that wait to be sent. */
    public void keepForEntries(int datagrams) {
        entriesWaitingNext = datagrams;
    }

    /**
     * Keeps room for urgent datagrams, from the next interval on.
     *
     * @param datagrams 0 to 32,767, fewer than the limit on all
     */
    public void keepForUrgent(int datagrams) {
        urgentMaxNext = (short) datagrams;
    }

    // --- figures of the interval -----------------------------------------------------------------------------------

    /** Returns how many datagrams the agent may send in this interval without the urgent ones. */
    public int regularMax() {
        begin();
        return allowance.datagramsMax() - urgentMax;
    }

    /**
     * Returns how many datagrams the agent sent in this interval. Those in the room kept for urgent ones do not count.
     */
    public int sent() {
        begin();
        return sent;
    }

    /** Returns how many datagrams with entries the agent sent in this interval. */
    public int sentWithEntries() {
        begin();
        return sentWithEntries;
    }

    /** Returns how many datagrams of any kind the agent sent in the interval before this one. */
    public int sentBefore() {
        begin();
        return sentBefore;
    }

    /** Returns how long it is until the next interval. */
    public long restNanos() {
        return allowance.intervalNanos() - Math.floorMod(local.nowNanos(), allowance.intervalNanos());
    }

    int prefetch() {
        return sent;
    }

    /** Begins the interval of the current input, if it has not begun yet. */
    private void begin() {
        long nowNanos = local.nowNanos();
        long passedNanos = nowNanos - beganNanos;
        if (passedNanos >= allowance.intervalNanos()) {
            sentBefore = passedNanos < 2 * allowance.intervalNanos() ? sent + sentUrgent : 0;
            beganNanos = nowNanos - Math.floorMod(nowNanos, allowance.intervalNanos());
            sent = 0;
            sentUrgent = 0;
            sentWithEntries = 0;
            entriesWaiting = entriesWaitingNext;
            urgentMax = urgentMaxNext;
        }
    }
}
