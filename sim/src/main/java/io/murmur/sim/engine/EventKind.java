package io.murmur.sim.engine;

import io.murmur.protocol.host.Event;

/** The kinds of kernel events, as counter indices. The most frequent come first. */
public enum EventKind {
    DIGEST_HANDLED,
    EXCHANGE_COMPLETED,
    ROUND_STARTED,
    ENTRY_APPLIED,
    ENTRY_IGNORED,
    EXCHANGES_TIMED_OUT,
    PROBE_COMPLETED,
    MEMBER_CHANGED,
    REPAIR_STARTED,
    ENTRY_WRITTEN,
    ENTRY_EXPIRED,
    ENTRY_REVIVED,
    WRITE_REJECTED,
    TOMBSTONES_COLLECTED,
    CONTENT_FETCHED,
    CONTENT_MISSING,
    MEMBER_FORGOTTEN,
    REFUTED,
    DUPLICATE_DETECTED,
    DUPLICATE_GONE,
    AWARENESS_CHANGED,
    CLOCK_CHANGED,
    LIFECYCLE_CHANGED,
    DATAGRAM_REJECTED,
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
            case Event.DigestHandled e -> DIGEST_HANDLED;
            case Event.ExchangeCompleted e -> EXCHANGE_COMPLETED;
            case Event.RoundStarted e -> ROUND_STARTED;
            case Event.EntryApplied e -> ENTRY_APPLIED;
            case Event.EntryIgnored e -> ENTRY_IGNORED;
            case Event.ExchangesTimedOut e -> EXCHANGES_TIMED_OUT;
            case Event.ProbeCompleted e -> PROBE_COMPLETED;
            case Event.MemberChanged e -> MEMBER_CHANGED;
            case Event.RepairStarted e -> REPAIR_STARTED;
            case Event.EntryWritten e -> ENTRY_WRITTEN;
            case Event.EntryExpired e -> ENTRY_EXPIRED;
            case Event.EntryRevived e -> ENTRY_REVIVED;
            case Event.WriteRejected e -> WRITE_REJECTED;
            case Event.TombstonesCollected e -> TOMBSTONES_COLLECTED;
            case Event.ContentFetched e -> CONTENT_FETCHED;
            case Event.ContentMissing e -> CONTENT_MISSING;
            case Event.MemberForgotten e -> MEMBER_FORGOTTEN;
            case Event.Refuted e -> REFUTED;
            case Event.DuplicateDetected e -> DUPLICATE_DETECTED;
            case Event.DuplicateGone e -> DUPLICATE_GONE;
            case Event.AwarenessChanged e -> AWARENESS_CHANGED;
            case Event.ClockChanged e -> CLOCK_CHANGED;
            case Event.LifecycleChanged e -> LIFECYCLE_CHANGED;
            case Event.DatagramRejected e -> DATAGRAM_REJECTED;
            case Event.Throttled e -> THROTTLED;
            case Event.Extended e -> EXTENDED;
        };
    }
}
