package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.DnsOutcome;
import io.murmur.schema.MurmurAttributes.HandlerOutcome;
import io.murmur.schema.MurmurAttributes.ServiceHealth;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongCounter;
import io.opentelemetry.api.metrics.ObservableLongGauge;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.function.Supplier;

/** Reports service health, handler runs and DNS responses. */
public final class ApplicationMetrics implements AutoCloseable {
    public static final int SERIES =
            ServiceHealth.values().length + HandlerOutcome.values().length + DnsOutcome.values().length;

    private final ObservableLongGauge services;
    private final ObservableLongCounter handlerRuns;
    private final ObservableLongCounter dnsAnswers;
    private volatile Supplier<ApplicationCounts> counts = () -> ApplicationCounts.NONE;

    public ApplicationMetrics(Meter meter) {
        services = MurmurMetrics.serviceInstances(meter).buildWithCallback(this::observeServices);
        handlerRuns = MurmurMetrics.handlerRuns(meter).buildWithCallback(this::observeHandlerRuns);
        dnsAnswers = MurmurMetrics.dnsAnswers(meter).buildWithCallback(this::observeDnsAnswers);
    }

    public void setSource(Supplier<ApplicationCounts> source) {
        counts = source;
    }

    private void observeServices(ObservableLongMeasurement measurement) {
        counts.get()
                .services()
                .forEach((health, count) ->
                        measurement.record(count, Attributes.of(MurmurAttributes.SERVICE_HEALTH, health.value())));
    }

    private void observeHandlerRuns(ObservableLongMeasurement measurement) {
        counts.get()
                .handlerRuns()
                .forEach((outcome, count) ->
                        measurement.record(count, Attributes.of(MurmurAttributes.HANDLER_OUTCOME, outcome.value())));
    }

    private void observeDnsAnswers(ObservableLongMeasurement measurement) {
        counts.get()
                .dnsAnswers()
                .forEach((outcome, count) ->
                        measurement.record(count, Attributes.of(MurmurAttributes.DNS_OUTCOME, outcome.value())));
    }

    @Override
    public void close() {
        services.close();
        handlerRuns.close();
        dnsAnswers.close();
    }
}
