package io.murmur.sim.engine;

import io.murmur.protocol.host.Event;

/** The kinds of kernel events, as counter indices. The most frequent come first. */
public enum EventKind {
    DIGEST_ANSWERED,
    EXCHANGE_ENDED,
    ROUND_BEGAN,
    ENTRY_APPLIED,
    ENTRY_IGNORED,
    EXCHANGES_UNANSWERED,
    PROBE_ENDED,
    MEMBER_CHANGED,
    REPAIR_BEGAN,
    ENTRY_WRITTEN,
    ENTRY_ENDED,
    ENTRY_RETURNED,
    WRITE_REFUSED,
    TOMBSTONES_COLLECTED,
    CONTENT_FETCHED,
    CONTENT_MISSING,
    MEMBER_FORGOTTEN,
    REFUTED,
    TWIN_NOTICED,
    TWIN_GONE,
    AWARENESS_CHANGED,
    CLOCK_CHANGED,
    LIFECYCLE_CHANGED,
    DATAGRAM_REFUSED,
    THROTTLED,
    EXTENDED;

    static final int COUNT = values().length;

    @SuppressWarnings("EnumOrdinal") // an index into in-memory counters, never persisted
    int index() {
        return ordinal();
    }

    /** Returns the kind of an event. */
    public static EventKind of(Event event) {
        return switch (event) {
            case Event.DigestHandled e -> DIGEST_ANSWERED;
            case Event.ExchangeCompleted e -> EXCHANGE_ENDED;
            case Event.RoundStarted e -> ROUND_BEGAN;
            case Event.EntryApplied e -> ENTRY_APPLIED;
            case Event.EntryIgnored e -> ENTRY_IGNORED;
            case Event.ExchangesTimedOut e -> EXCHANGES_UNANSWERED;
            case Event.ProbeCompleted e -> PROBE_ENDED;
            case Event.MemberChanged e -> MEMBER_CHANGED;
            case Event.RepairStarted e -> REPAIR_BEGAN;
            case Event.EntryWritten e -> ENTRY_WRITTEN;
            case Event.EntryExpired e -> ENTRY_ENDED;
            case Event.EntryRevived e -> ENTRY_RETURNED;
            case Event.WriteRejected e -> WRITE_REFUSED;
            case Event.TombstonesCollected e -> TOMBSTONES_COLLECTED;
            case Event.ContentFetched e -> CONTENT_FETCHED;
            case Event.ContentMissing e -> CONTENT_MISSING;
            case Event.MemberForgotten e -> MEMBER_FORGOTTEN;
            case Event.Refuted e -> REFUTED;
            case Event.DuplicateDetected e -> TWIN_NOTICED;
            case Event.DuplicateGone e -> TWIN_GONE;
            case Event.AwarenessChanged e -> AWARENESS_CHANGED;
            case Event.ClockChanged e -> CLOCK_CHANGED;
            case Event.LifecycleChanged e -> LIFECYCLE_CHANGED;
            case Event.DatagramRejected e -> DATAGRAM_REFUSED;
            case Event.Throttled e -> THROTTLED;
            case Event.Extended e -> EXTENDED;
        };
    }
}
