package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.LedgerCause;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Gauges of an agent's ledger replicas and ledger troubles. */
public final class LedgerGauges implements AutoCloseable {
    private final Map<ObservableLongMeasurement, ToLongFunction<OfReplica>> gauges = new LinkedHashMap<>();
    private final ObservableLongMeasurement troubles;
    private final BatchCallback callback;

    /** The gauge values of one replica. */
    public record OfReplica(
            int shard,
            boolean leads,
            long term,
            long commitIndex,
            long appliedIndex,
            long bytes,
            long snapshotBytes,
            int sessions,
            int openTransactions) {}

    /** The values for one collection. */
    public record Reading(List<OfReplica> replicas, Set<LedgerCause> troubles) {}

    public LedgerGauges(Meter meter, Supplier<Reading> now) {
        gauges.put(MurmurMetrics.ledgerLeader(meter).buildObserver(), replica -> replica.leads ? 1 : 0);
        gauges.put(MurmurMetrics.ledgerTerm(meter).buildObserver(), OfReplica::term);
        gauges.put(MurmurMetrics.ledgerCommitIndex(meter).buildObserver(), OfReplica::commitIndex);
        gauges.put(MurmurMetrics.ledgerAppliedIndex(meter).buildObserver(), OfReplica::appliedIndex);
        gauges.put(MurmurMetrics.ledgerUsage(meter).buildObserver(), OfReplica::bytes);
        gauges.put(MurmurMetrics.ledgerSnapshotSize(meter).buildObserver(), OfReplica::snapshotBytes);
        gauges.put(MurmurMetrics.ledgerSessions(meter).buildObserver(), OfReplica::sessions);
        gauges.put(MurmurMetrics.ledgerOpenTransactions(meter).buildObserver(), OfReplica::openTransactions);
        troubles = MurmurMetrics.ledgerTroubles(meter).buildObserver();
        callback = meter.batchCallback(
                () -> observe(now.get()), troubles, gauges.keySet().toArray(ObservableLongMeasurement[]::new));
    }

    private void observe(Reading now) {
        for (OfReplica replica : now.replicas) {
            Attributes shard = of(replica.shard);
            gauges.forEach((gauge, value) -> gauge.record(value.applyAsLong(replica), shard));
        }
        for (LedgerCause cause : LedgerCause.values()) {
            troubles.record(
                    now.troubles.contains(cause) ? 1 : 0, Attributes.of(MurmurAttributes.LEDGER_CAUSE, cause.value()));
        }
    }

    @Override
    public void close() {
        callback.close();
    }

    public static Attributes of(int shard) {
        return Attributes.of(MurmurAttributes.LEDGER_SHARD, (long) shard);
    }
}
