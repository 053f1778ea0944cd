package io.murmur.telemetry.metric;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.state.OwnedName;
import io.murmur.telemetry.vocabulary.Loss;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Allocation-free event counters in a plain array, with a single writer. Any thread may read: counts may be slightly
 * stale, but are never torn. The simulator has one instance per thread, however many agents it runs.
 */
public final class EventCounts {
    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);
    /** One cache line of padding at each end of the array, to prevent false sharing. */
    private static final int PADDING = 8;

    /** The first cell after the series: the total number of events. */
    private static final int OPERATIONS = Cells.COUNT;
    /** The number of events that were not recorded as spans. */
    private static final int WITHOUT_SPAN = OPERATIONS + 1;

    /** The number of epochs that agents have learned of. */
    private static final int EPOCHS = WITHOUT_SPAN + 1;

    private final long[] cells = new long[PADDING + EPOCHS + 1 + PADDING];

    /** Counts an event. */
    @SuppressWarnings("EnumOrdinal") // cells are indexed by ordinal and never persisted
    public void count(Event event) {
        switch (event) {
            case Event.ExchangeCompleted e ->
                add(Cells.EXCHANGES + e.agreement().ordinal(), 1);
            case Event.DigestHandled e -> add(Cells.ANSWERS + e.agreement().ordinal(), 1);
            case Event.EntryApplied _ -> add(Cells.MERGES, 1);
            case Event.EntryIgnored e -> add(Cells.MERGES_IGNORED + e.reason().ordinal(), 1);
            case Event.RoundStarted e -> round(e);
            case Event.RepairStarted _ -> add(Cells.REPAIRS, 1);
            case Event.ExchangesTimedOut e -> add(Cells.EXCHANGES_UNANSWERED, e.count());
            case Event.ProbeCompleted e -> add(Cells.PROBES + e.outcome().ordinal(), 1);
            case Event.MemberChanged e ->
                add(Cells.MEMBER_CHANGES + e.member().status().ordinal(), 1);
            case Event.Throttled _ -> add(Cells.THROTTLES, 1);
            case Event.EntryWritten e -> add(Cells.WRITES, OwnedName.isInternal(e.entry()) ? 0 : 1);
            case Event.WriteRejected e -> add(Cells.WRITES_REFUSED + e.reason().ordinal(), 1);
            case Event.DatagramRejected e ->
                add(Cells.WIRE_REFUSALS + e.reason().ordinal(), 1);
            case Event.TombstonesCollected e -> collected(e);
            case Event.ContentFetched e -> fetched(e);
            case Event.ContentMissing _ -> add(Cells.FETCHES_MISSING, 1);
            case Event.MemberForgotten _ -> add(Cells.REMOVALS, 1);
            case Event.Refuted _ -> add(Cells.REFUTATIONS, 1);
            case Event.DuplicateDetected _ -> add(Cells.TWINS, 1);
            case Event.EntryExpired _, Event.EntryRevived _, Event.DuplicateGone _ -> {}
            case Event.AwarenessChanged _ -> add(Cells.AWARENESS_CHANGES, 1);
            case Event.ClockChanged e -> add(Cells.CLOCK_CHANGES + e.change().ordinal(), 1);
            case Event.LifecycleChanged e ->
                add(Cells.TRANSITIONS + e.lifecycle().ordinal(), 1);
            case Refused e -> add(Cells.TRUST_REFUSALS + e.reason().ordinal(), 1);
            case Event.Extended e -> TreeCounts.count(e, this);
        }
        add(OPERATIONS, 1);
    }

    /** Counts a sent datagram. */
    public void sent(int bytes) {
        add(Cells.SENT, 1);
        add(Cells.SENT_BYTES, bytes);
    }

    /** Counts a datagram that the host could not send. */
    @SuppressWarnings("EnumOrdinal")
    public void unsent(Loss reason) {
        add(Cells.UNSENT + reason.ordinal(), 1);
    }

    /** Counts a received datagram that is passed to the kernel. */
    public void received(int bytes) {
        add(Cells.RECEIVED, 1);
        add(Cells.RECEIVED_BYTES, bytes);
    }

    /** Counts a received datagram that is dropped before it reaches the kernel. */
    @SuppressWarnings("EnumOrdinal")
    public void dropped(int bytes, Loss reason) {
        add(Cells.DROPPED + reason.ordinal(), 1);
        add(Cells.RECEIVED_BYTES, bytes);
    }

    /** Returns the total number of events. */
    public long operations() {
        return read(OPERATIONS);
    }

    /** Returns the number of events that were not recorded as spans. */
    public long operationsWithoutSpan() {
        return read(WITHOUT_SPAN);
    }

    /** Records that an agent has learned of a voter set. */
    void epochStarted() {
        add(EPOCHS, 1);
    }

    /** Returns whether any agent knows a voter set. */
    boolean knowsVoters() {
        return read(EPOCHS) > 0;
    }

    /** Counts an event that was not recorded as a span. */
    public void withoutSpan() {
        add(WITHOUT_SPAN, 1);
    }

    /** Returns the count in one of the {@link Cells}. */
    public long read(int cell) {
        return (long) CELL.getOpaque(cells, PADDING + cell);
    }

    private void round(Event.RoundStarted round) {
        add(Cells.ROUNDS, 1);
        add(Cells.CONTACTS, round.contacts());
        add(Cells.NEWS, round.rumours());
    }

    private void collected(Event.TombstonesCollected collection) {
        add(Cells.COLLECTIONS, 1);
        add(Cells.COLLECTED, collection.count());
    }

    private void fetched(Event.ContentFetched content) {
        add(Cells.FETCHES, 1);
        add(Cells.FETCHED_BYTES, content.bytes().length());
    }

    /** Adds to one of the {@link Cells}. */
    public void add(int cell, long count) {
        int at = PADDING + cell;
        CELL.setOpaque(cells, at, cells[at] + count);
    }
}
