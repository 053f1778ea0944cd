package io.murmur.sidecar.feature.ledger;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.schema.MurmurAttributes.LedgerCause;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.metric.LedgerGauges;
import java.util.stream.Collectors;

/** Converts the ledger's events and status to metrics and spans. */
final class LedgerTelemetry {
    private LedgerTelemetry() {}

    static void record(LedgerEvent event, LedgerSignals signals) {
        switch (event) {
            case LedgerEvent.Committed it ->
                signals.committed(new LedgerSignals.Work(it.shard(), it.index(), it.nanos(), it.traces()));
            case LedgerEvent.Applied it ->
                signals.applied(new LedgerSignals.Work(it.shard(), it.index(), it.nanos(), it.traces()));
            case LedgerEvent.LeaderChanged it -> signals.leaderChanged(it.shard());
            case LedgerEvent.Moved it -> signals.moved(it.shard());
            case LedgerEvent.Repaired it -> signals.repaired(it.shard());
            default -> {} // The gauges reflect the other events.
        }
    }

    static LedgerGauges.Reading read(LedgerStatus status) {
        return new LedgerGauges.Reading(
                status.shards().stream()
                        .filter(shard -> shard.part() != LedgerStatus.Part.NONE)
                        .map(LedgerTelemetry::replica)
                        .toList(),
                status.troubles().stream().map(LedgerTelemetry::cause).collect(Collectors.toSet()));
    }

    private static LedgerGauges.OfReplica replica(LedgerStatus.OfShard it) {
        return new LedgerGauges.OfReplica(
                it.shard(),
                it.part() == LedgerStatus.Part.LEADER,
                it.term(),
                it.commitIndex(),
                it.appliedIndex(),
                it.bytes(),
                it.snapshotBytes(),
                it.sessions(),
                it.openTransactions());
    }

    private static LedgerCause cause(LedgerTrouble trouble) {
        return switch (trouble.cause()) {
            case NOT_FOUNDED -> LedgerCause.NOT_FOUNDED;
            case OTHER_LEDGER -> LedgerCause.OTHER_LEDGER;
            case NO_LEADER -> LedgerCause.NO_LEADER;
            case DEGRADED -> LedgerCause.DEGRADED;
            case STORAGE -> LedgerCause.STORAGE;
            case NEARLY_FULL -> LedgerCause.NEARLY_FULL;
        };
    }
}
