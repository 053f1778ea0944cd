package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.TeamStore;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the teams of a gateway. */
public final class TeamMetrics implements AutoCloseable {
    private final ObservableLongMeasurement jobs;
    private final ObservableLongMeasurement usage;
    private final ObservableLongMeasurement quota;
    private final ObservableLongMeasurement requests;
    private final ObservableLongMeasurement refusals;
    private final BatchCallback callback;

    /** One team. Its bytes are null if they could not be measured. */
    public record Reading(
            String team,
            int jobs,
            long quota,
            long requests,
            long refusals,
            @Nullable Long bytes,
            @Nullable Long ledgerBytes) {}

    /** @param source is called once for each collection, on its thread */
    public TeamMetrics(Meter meter, Supplier<List<Reading>> source) {
        jobs = MurmurMetrics.teamJobs(meter).buildObserver();
        usage = MurmurMetrics.teamUsage(meter).buildObserver();
        quota = MurmurMetrics.teamQuota(meter).buildObserver();
        requests = MurmurMetrics.teamRequests(meter).buildObserver();
        refusals = MurmurMetrics.teamRefusals(meter).buildObserver();
        callback =
                meter.batchCallback(() -> source.get().forEach(this::record), jobs, usage, quota, requests, refusals);
    }

    private void record(Reading team) {
        Attributes name = Attributes.of(MurmurAttributes.TEAM_NAME, team.team);
        jobs.record(team.jobs, name);
        quota.record(team.quota, name);
        requests.record(team.requests, name);
        refusals.record(team.refusals, name);
        recordUsage(team.team, TeamStore.GOSSIP, team.bytes);
        recordUsage(team.team, TeamStore.LEDGER, team.ledgerBytes);
    }

    private void recordUsage(String team, TeamStore store, @Nullable Long bytes) {
        if (bytes != null) {
            usage.record(
                    bytes, Attributes.of(MurmurAttributes.TEAM_NAME, team, MurmurAttributes.TEAM_STORE, store.value()));
        }
    }

    @Override
    public void close() {
        callback.close();
    }
}
