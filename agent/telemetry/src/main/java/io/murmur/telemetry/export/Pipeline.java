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
 * The OpenTelemetry SDK of a real agent. It sends signals over OTLP and HTTP, in batches, with threads of its own.
 * Queues are bounded. If a receiver is slow or gone, signals that do not fit are dropped and counted, and the agent
 * goes on. An agent without a receiver has a pipeline that does nothing.
 */
public final class Pipeline implements AutoCloseable {
    /** Series that one instrument may have: what is beyond is told as one more, as OpenTelemetry has it. */
    static final int SERIES_MAX = 128;

    /** For a receiver that may be there. */
    public static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final InternalTelemetryVersion SELF = InternalTelemetryVersion.LATEST;

    private final OpenTelemetry openTelemetry;
    private final Optional<OpenTelemetrySdk> sdk;
    private final EmptyHistograms blanks;

    private Pipeline(Optional<OpenTelemetrySdk> sdk, EmptyHistograms blanks) {
        this.sdk = sdk;
        this.blanks = blanks;
        this.openTelemetry = sdk.<OpenTelemetry>map(open -> open).orElse(OpenTelemetry.noop());
    }

    /** Returns the pipeline of an agent that reports nothing. */
    public static Pipeline none() {
        return new Pipeline(Optional.empty(), new EmptyHistograms());
    }

    /** Returns the pipeline of an agent that sends its signals to an OTLP receiver. */
    public static Pipeline otlp(ExportSettings settings, AgentResource agent) {
        return of(settings, agent, List.of());
    }

    /**
     * Returns the pipeline of an agent that sends its signals to an OTLP receiver, offers its metrics to be read, or
     * both.
     *
     * @param settings null if there is no receiver
     */
    public static Pipeline of(@Nullable ExportSettings settings, AgentResource agent, List<MetricReader> readers) {
        return of(settings, agent, readers, MetricSet.ALL, ExportListener.NONE);
    }

    /**
     * Makes the pipeline of an agent that tells a set of metrics.
     *
     * @param set cuts what the SDK tells of itself; the agent's own are cut where they are made
     * @param reception hears whether the receiver takes what it is sent
     */
    public static Pipeline of(
            @Nullable ExportSettings settings,
            AgentResource agent,
            List<MetricReader> readers,
            MetricSet set,
            ExportListener reception) {
        EmptyHistograms blanks = new EmptyHistograms();
        Optional<Exporters> exporters = Optional.ofNullable(settings).map(given -> new Exporters(given, reception));
        OpenTelemetrySdk sdk = of(
                exporters,
                agent,
                readers,
                set,
                blanks,
                meters -> exporters.map(ways -> batches(ways.spans(meters), meters)));
        return new Pipeline(Optional.of(sdk), blanks);
    }

    /** The pipeline that somebody else has put together, with {@link DerivedIds}; closed with this one. */
    public static Pipeline of(OpenTelemetrySdk sdk) {
        return new Pipeline(Optional.of(sdk), new EmptyHistograms());
    }

    /**
     * As {@link #otlp(ExportSettings, AgentResource)}, for a host that has its own way with spans.
     *
     * @param metrics what is told beside the SDK's own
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
            MetricProducer beside,
            Function<MeterProvider, Optional<SpanProcessor>> spans) {
        Resource resource = agent.resource();
        AtomicReference<MeterProvider> known = new AtomicReference<>(MeterProvider.noop());
        SdkMeterProvider meters = metrics(exporters, resource, readers, set, beside, known);
        known.set(meters);
        return OpenTelemetrySdk.builder()
                .setMeterProvider(meters)
                .setTracerProvider(traces(resource, meters, spans.apply(meters)))
                .setLoggerProvider(logs(exporters, resource, meters))
                .build();
    }

    /**
     * The pipeline of a host that tells nobody, and looks at its own spans and metrics.
     *
     * @param metrics what is read beside the SDK's own
     */
    public static Pipeline own(AgentResource agent, SpanProcessor spans, MetricProducer metrics, MetricReader reader) {
        return of(of(Optional.empty(), agent, List.of(reader), MetricSet.ALL, metrics, _ -> Optional.of(spans)));
    }

    /** What {@code Telemetry} is given. */
    public OpenTelemetry openTelemetry() {
        return openTelemetry;
    }

    /** What tells histograms before they have a value. */
    public EmptyHistograms blanks() {
        return blanks;
    }

    /** Exports what has gathered, and waits for it, for ten seconds at most. */
    public void flush() {
        sdk.ifPresent(open -> CompletableResultCode.ofAll(List.of(
                        open.getSdkTracerProvider().forceFlush(),
                        open.getSdkMeterProvider().forceFlush(),
                        open.getSdkLoggerProvider().forceFlush()))
                .join(10, TimeUnit.SECONDS));
    }

    /** Exports what is left, for a second at most. */
    @Override
    public void close() {
        close(PATIENCE);
    }

    /** Exports what is left, as long as the patience lasts: none helps where the receiver is known to be away. */
    public void close(Duration patience) {
        sdk.ifPresent(open -> {
            // the SDK itself waits for its last metrics, for many seconds
            Thread end = Thread.ofPlatform()
                    .daemon()
                    .name("murmur-telemetry-end")
                    .start(() -> open.shutdown().join(10, TimeUnit.SECONDS));
            try {
                end.join(patience);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** The way of spans to an OTLP receiver, of which nothing is told. */
    public static SpanExporter spanExporter(ExportSettings settings) {
        return new Exporters(settings, ExportListener.NONE).spans(MeterProvider.noop());
    }

    private static SpanProcessor batches(SpanExporter spans, MeterProvider meters) {
        return BatchSpanProcessor.builder(spans)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SELF)
                .build();
    }

    private static SdkTracerProvider traces(Resource resource, MeterProvider meters, Optional<SpanProcessor> spans) {
        SdkTracerProviderBuilder builder = SdkTracerProvider.builder()
                .setResource(resource)
                .setIdGenerator(new DerivedIds())
                .setMeterProvider(() -> meters)
                // the policy has decided before a span starts
                .setSampler(Sampler.alwaysOn());
        spans.ifPresent(builder::addSpanProcessor);
        return builder.build();
    }

    private static SdkMeterProvider metrics(
            Optional<Exporters> exporters,
            Resource resource,
            List<MetricReader> readers,
            MetricSet set,
            MetricProducer beside,
            AtomicReference<MeterProvider> meters) {
        SdkMeterProviderBuilder builder =
                SdkMeterProvider.builder().setResource(resource).registerMetricProducer(beside);
        readers.forEach(reader -> builder.registerMetricReader(reader, instrument -> SERIES_MAX));
        exporters.ifPresent(ways -> builder.registerMetricReader(
                PeriodicMetricReader.builder(ways.metrics(meters::get))
                        .setInterval(ways.settings().interval())
                        .setInternalTelemetryVersion(SELF)
                        .build(),
                instrument -> SERIES_MAX));
        if (set == MetricSet.BASIC) {
            SdkMetrics.cut(builder);
        }
        return builder.build();
    }

    private static SdkLoggerProvider logs(Optional<Exporters> exporters, Resource resource, MeterProvider meters) {
        SdkLoggerProviderBuilder builder =
                SdkLoggerProvider.builder().setResource(resource).setMeterProvider(() -> meters);
        exporters.ifPresent(ways -> builder.addLogRecordProcessor(BatchLogRecordProcessor.builder(ways.logs(meters))
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SELF)
                .build()));
        return builder.build();
    }
}
