package io.murmur.telemetry.export;

import io.murmur.telemetry.metric.EmptyHistograms;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InternalTelemetryVersion;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.SdkLoggerProviderBuilder;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.SdkMeterProviderBuilder;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SdkTracerProviderBuilder;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An OpenTelemetry SDK that exports batches over OTLP/HTTP on its own threads. Its queues are bounded: if the receiver
 * is slow or down, excess signals are dropped and counted, and the agent never blocks.
 */
public final class Pipeline implements AutoCloseable {
    /** The cardinality limit of an instrument. The SDK aggregates further series into one overflow series. */
    static final int SERIES_MAX = 128;

    /** How long {@link #close()} waits for the final export. */
    public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private static final InternalTelemetryVersion SDK_METRICS_VERSION = InternalTelemetryVersion.LATEST;

    private final OpenTelemetrySdk sdk;
    private final EmptyHistograms emptyHistograms;

    private Pipeline(OpenTelemetrySdk sdk, EmptyHistograms emptyHistograms) {
        this.sdk = sdk;
        this.emptyHistograms = emptyHistograms;
    }

    /**
     * Creates a pipeline that exports to an OTLP receiver, to metric readers, or to both.
     *
     * @param settings null if there is no receiver
     * @param set filters the SDK's internal metrics; the agent's own are filtered where they are recorded
     * @param listener receives the outcome of each export
     */
    public static Pipeline of(
            @Nullable ExportSettings settings,
            AgentResource agent,
            List<MetricReader> readers,
            MetricSet set,
            ExportListener listener) {
        EmptyHistograms emptyHistograms = new EmptyHistograms();
        Optional<Exporters> exporters = Optional.ofNullable(settings).map(given -> new Exporters(given, listener));
        OpenTelemetrySdk sdk = of(
                exporters,
                agent,
                readers,
                set,
                emptyHistograms,
                meters -> exporters.map(otlp -> batches(otlp.spans(meters), meters)));
        return new Pipeline(sdk, emptyHistograms);
    }

    /** Wraps an SDK that uses {@link DerivedIds}. Closing the pipeline shuts the SDK down. */
    public static Pipeline of(OpenTelemetrySdk sdk) {
        return new Pipeline(sdk, new EmptyHistograms());
    }

    /**
     * Creates an OTLP pipeline for a host with its own span processor.
     *
     * @param metrics exported in addition to the SDK's instruments
     */
    public static Pipeline otlp(
            ExportSettings settings, AgentResource agent, SpanProcessor spans, MetricProducer metrics) {
        Exporters exporters = new Exporters(settings, ExportListener.NONE);
        return of(of(Optional.of(exporters), agent, List.of(), MetricSet.ALL, metrics, _ -> Optional.of(spans)));
    }

    private static OpenTelemetrySdk of(
            Optional<Exporters> exporters,
            AgentResource agent,
            List<MetricReader> readers,
            MetricSet set,
            MetricProducer producer,
            Function<MeterProvider, Optional<SpanProcessor>> spans) {
        Resource resource = agent.resource();
        AtomicReference<MeterProvider> known = new AtomicReference<>(MeterProvider.noop());
        SdkMeterProvider meters = metrics(exporters, resource, readers, set, producer, known);
        known.set(meters);
        return OpenTelemetrySdk.builder()
                .setMeterProvider(meters)
                .setTracerProvider(traces(resource, meters, spans.apply(meters)))
                .setLoggerProvider(logs(exporters, resource, meters))
                .build();
    }

    /**
     * Creates a pipeline that exports nothing, for a host that reads its own spans and metrics.
     *
     * @param metrics collected in addition to the SDK's instruments
     */
    public static Pipeline local(
            AgentResource agent, SpanProcessor spans, MetricProducer metrics, MetricReader reader) {
        return of(of(Optional.empty(), agent, List.of(reader), MetricSet.ALL, metrics, _ -> Optional.of(spans)));
    }

    public OpenTelemetry openTelemetry() {
        return sdk;
    }

    /** Returns the producer of histogram series that have no measurement yet. */
    public EmptyHistograms emptyHistograms() {
        return emptyHistograms;
    }

    /** Exports pending signals, waiting at most ten seconds. */
    public void flush() {
        CompletableResultCode.ofAll(List.of(
                        sdk.getSdkTracerProvider().forceFlush(),
                        sdk.getSdkMeterProvider().forceFlush(),
                        sdk.getSdkLoggerProvider().forceFlush()))
                .join(10, TimeUnit.SECONDS);
    }

    /** Shuts down, waiting at most a second for the final export. */
    @Override
    public void close() {
        close(CLOSE_TIMEOUT);
    }

    /**
     * Shuts down, waiting at most {@code timeout} for the final export. Pass zero if the receiver is known to be down.
     */
    public void close(Duration timeout) {
        // The SDK's shutdown blocks for many seconds on its final metrics export.
        Thread shutdown = Thread.ofPlatform()
                .daemon()
                .name("murmur-telemetry-end")
                .start(() -> sdk.shutdown().join(10, TimeUnit.SECONDS));
        try {
            shutdown.join(timeout);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates an OTLP span exporter that reports neither outcomes nor metrics of its own. */
    public static SpanExporter spanExporter(ExportSettings settings) {
        return new Exporters(settings, ExportListener.NONE).spans(MeterProvider.noop());
    }

    private static SpanProcessor batches(SpanExporter spans, MeterProvider meters) {
        return BatchSpanProcessor.builder(spans)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                .build();
    }

    private static SdkTracerProvider traces(Resource resource, MeterProvider meters, Optional<SpanProcessor> spans) {
        SdkTracerProviderBuilder builder = SdkTracerProvider.builder()
                .setResource(resource)
                .setIdGenerator(new DerivedIds())
                .setMeterProvider(() -> meters)
                // SpanPolicy samples before a span starts
                .setSampler(Sampler.alwaysOn());
        spans.ifPresent(builder::addSpanProcessor);
        return builder.build();
    }

    private static SdkMeterProvider metrics(
            Optional<Exporters> exporters,
            Resource resource,
            List<MetricReader> readers,
            MetricSet set,
            MetricProducer producer,
            AtomicReference<MeterProvider> meters) {
        SdkMeterProviderBuilder builder =
                SdkMeterProvider.builder().setResource(resource).registerMetricProducer(producer);
        readers.forEach(reader -> builder.registerMetricReader(reader, instrument -> SERIES_MAX));
        exporters.ifPresent(otlp -> builder.registerMetricReader(
                PeriodicMetricReader.builder(otlp.metrics(meters::get))
                        .setInterval(otlp.settings().interval())
                        .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                        .build(),
                instrument -> SERIES_MAX));
        if (set == MetricSet.BASIC) {
            SdkMetrics.restrictToBasic(builder);
        }
        return builder.build();
    }

    private static SdkLoggerProvider logs(Optional<Exporters> exporters, Resource resource, MeterProvider meters) {
        SdkLoggerProviderBuilder builder =
                SdkLoggerProvider.builder().setResource(resource).setMeterProvider(() -> meters);
        exporters.ifPresent(otlp -> builder.addLogRecordProcessor(BatchLogRecordProcessor.builder(otlp.logs(meters))
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                .build()));
        return builder.build();
    }
}
