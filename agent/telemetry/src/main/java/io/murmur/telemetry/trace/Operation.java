package io.murmur.telemetry.trace;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.telemetry.vocabulary.TreeChange;

/**
 * Derives an operation's trace id and span id, before the sampling decision, by hashing what every participant already
 * knows. Both ends of an exchange, and all agents that apply an entry, therefore share a trace without propagating a
 * context. The inputs are:
 * <ul>
 * <li>for an exchange, its initiator and its number;
 * <li>for an entry, its owner and its version;
 * <li>for an election, the group and the term;
 * <li>for any other operation, the agent, the time and the subject.
 * </ul>
 *
 * <p>Every hash includes the swarm's seed, so identical simulator runs produce identical ids.
 */
final class Operation {
    private static final long EXCHANGE = 0x45584348L;
    private static final long ENTRY = 0x454E5452L;

    private static final long ELECTION = 0x454C4543L;

    private Operation() {}

    /** Returns the lower half of the trace id, which determines the sampling decision. */
    static long trace(long seed, long agent, long nowNanos, Event event) {
        return switch (event) {
            case Event.ExchangeCompleted e -> exchange(seed, agent, e.exchange());
            case Event.DigestHandled e -> exchange(seed, e.peer(), e.exchange());
            case Event.EntryApplied e -> entry(seed, e.entry());
            case Event.EntryIgnored e -> entry(seed, e.entry());
            case Event.EntryWritten e -> entry(seed, e.entry());
            case Event.EntryExpired e -> entry(seed, e.entry());
            case Event.EntryRevived e -> entry(seed, e.entry());
            case Event.RoundStarted _ -> other(seed, agent, nowNanos, 1);
            case Event.RepairStarted e -> other(seed, agent, nowNanos, mix(e.peer()) + 2);
            case Event.ExchangesTimedOut _ -> other(seed, agent, nowNanos, 3);
            case Event.ProbeCompleted e -> other(seed, agent, nowNanos, mix(e.target()) + 4);
            case Event.MemberChanged e ->
                other(seed, agent, nowNanos, mix(e.member().id()) + 5);
            case Event.Throttled _ -> other(seed, agent, nowNanos, 6);
            case Event.WriteRejected _ -> other(seed, agent, nowNanos, 7);
            case Event.DatagramRejected e ->
                other(seed, agent, nowNanos, mix(e.from().port()) + 8);
            case Event.TombstonesCollected _ -> other(seed, agent, nowNanos, 9);
            case Event.ContentFetched e ->
                other(seed, agent, nowNanos, mix(e.content().prefix()) + 10);
            case Event.ContentMissing e ->
                other(seed, agent, nowNanos, mix(e.content().prefix()) + 11);
            case Event.MemberForgotten e -> other(seed, agent, nowNanos, mix(e.id()) + 12);
            case Event.Refuted _ -> other(seed, agent, nowNanos, 13);
            case Event.AwarenessChanged _ -> other(seed, agent, nowNanos, 14);
            case Event.LifecycleChanged _ -> other(seed, agent, nowNanos, 15);
            case Event.ClockChanged e -> other(seed, agent, nowNanos, mix(e.nanos()) + 17);
            case Event.DuplicateDetected _, Event.DuplicateGone _ -> other(seed, agent, nowNanos, 18);
            case TreeEvent.Elected(int _, long group, ElectionEvent.BecameLeader won) ->
                election(seed, group, won.term());
            case TreeEvent.Elected(int _, long group, ElectionEvent.Followed led) -> election(seed, group, led.term());
            case Event.Extended e -> other(seed, agent, nowNanos, mix(TreeChange.discriminator(e)) + 16);
        };
    }

    static long exchange(long seed, long initiator, int exchange) {
        return id(seed, initiator, exchange + (EXCHANGE << 32));
    }

    private static long election(long seed, long group, long term) {
        return id(seed, group, term + (ELECTION << 32));
    }

    static long entry(long seed, Entry entry) {
        return id(seed, entry.owner(), entry.version() + (ENTRY << 32));
    }

    /** Derives the upper half of a trace id from its lower half. */
    static long traceHigh(long traceLow) {
        return orOne(mix(traceLow + SplitMix64.GAMMA));
    }

    /** Returns the id of a trace's root span: the initiator's side of an exchange, or the write of an entry. */
    static long root(long traceLow) {
        return orOne(mix(traceLow ^ SplitMix64.GAMMA));
    }

    /**
     * Returns the id of a child span.
     *
     * @param nowNanos distinguishes an agent's spans at different times
     * @param peer distinguishes its simultaneous spans for different peers
     */
    static long child(long traceLow, long agent, long nowNanos, long peer) {
        return orOne(mix(id(traceLow, agent, nowNanos) + mix(peer)));
    }

    static long other(long seed, long agent, long nowNanos, long subject) {
        return id(seed + mix(subject), agent, nowNanos);
    }

    private static long id(long seed, long first, long second) {
        return orOne(mix(mix(seed + first * SplitMix64.GAMMA) + second));
    }

    /** Zero is an invalid id in OpenTelemetry. */
    private static long orOne(long id) {
        return id == 0 ? 1 : id;
    }
}
