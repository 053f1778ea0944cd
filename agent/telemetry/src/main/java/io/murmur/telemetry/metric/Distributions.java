package io.murmur.telemetry.metric;

import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Spread;
import io.murmur.protocol.state.Scope;
import io.murmur.telemetry.vocabulary.Series;
import io.murmur.telemetry.vocabulary.SwarmVocabulary;
import io.murmur.voting.chain.DecisionEvent;
import io.opentelemetry.context.Context;

/**
 * Records histograms: the duration of exchanges, probes, elections, gathers, lookups and decisions, and the propagation
 * delay and hop count of entries.
 */
public final class Distributions {
    /** Exchanges, probes, elections and gathers have attributes. The other four have one series each. */
    public static final int SERIES =
            Series.AGREEMENTS.size() + Series.PROBES.size() + Series.LEVELS.size() + Series.GATHER_KINDS.size() + 4;

    private static final double NANOS = 1e-9;
    /** A repair has no hop count. In a tree, neither has a multicast that was requested again, which has one less. */
    private static final int HOPS_UNKNOWN = Spread.HOPS_UNKNOWN - 1;

    private final Histograms histograms;
    /** The time of the first event, which is when the agent started. */
    private long startNanos = Long.MAX_VALUE;

    public Distributions(Histograms histograms) {
        this.histograms = histograms;
    }

    /** Records in {@code context}, so that a sampled span can become an exemplar. */
    @SuppressWarnings("EnumOrdinal") // series are in enum order
    public void record(long nowNanos, Event event, Context context) {
        startNanos = Math.min(startNanos, nowNanos);
        switch (event) {
            case Event.ExchangeCompleted e ->
                histograms.record(Measure.EXCHANGES, e.agreement().ordinal(), e.durationNanos() * NANOS, context);
            case Event.EntryApplied e -> applied(nowNanos, e, context);
            case Event.ProbeCompleted e ->
                histograms.record(Measure.PROBES, e.outcome().ordinal(), e.durationNanos() * NANOS, context);
            case Event.RoundStarted _,
                    Event.DigestHandled _,
                    Event.EntryIgnored _,
                    Event.RepairStarted _,
                    Event.ExchangesTimedOut _,
                    Event.MemberChanged _,
                    Event.Throttled _,
                    Event.EntryWritten _,
                    Event.EntryExpired _,
                    Event.EntryRevived _,
                    Event.WriteRejected _,
                    Event.DatagramRejected _,
                    Event.TombstonesCollected _,
                    Event.ContentFetched _,
                    Event.ContentMissing _,
                    Event.MemberForgotten _,
                    Event.Refuted _,
                    Event.DuplicateDetected _,
                    Event.DuplicateGone _,
                    Event.AwarenessChanged _,
                    Event.ClockChanged _,
                    Event.LifecycleChanged _ -> {}
            case TreeEvent.Elected(int level, long _, ElectionEvent.BecameLeader won) ->
                histograms.record(Measure.ELECTIONS, level, won.candidacyNanos() * NANOS, context);
            case DecisionEvent.Agreed agreed ->
                histograms.record(Measure.DECISIONS, 0, agreed.durationNanos() * NANOS, context);
            case GatherEvent.Completed<?> gather ->
                histograms.record(
                        Measure.GATHERS,
                        SwarmVocabulary.of(gather.query()).ordinal(),
                        gather.result().durationNanos() * NANOS,
                        context);
            case IndexEvent.Answered lookup
            when lookup.first() -> histograms.record(Measure.LOOKUPS, 0, lookup.waitedNanos() * NANOS, context);
            case Event.Extended _ -> {}
        }
    }

    private void applied(long nowNanos, Event.EntryApplied applied, Context context) {
        boolean repaired = applied.hops() >= HOPS_UNKNOWN;
        // The age of what an agent catches up on, after its start or in a new group, says nothing about gossip.
        boolean caughtUp = repaired
                && (nowNanos - applied.delayNanos() < startNanos
                        || applied.entry().scope() != Scope.SWARM);
        if (!caughtUp) {
            histograms.record(Measure.DELAYS, 0, applied.delayNanos() * NANOS, context);
        }
        if (!repaired) {
            histograms.record(Measure.HOP_COUNTS, 0, applied.hops(), context);
        }
    }
}
