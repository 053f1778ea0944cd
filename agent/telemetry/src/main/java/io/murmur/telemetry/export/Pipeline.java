package io.murmur.telemetry.export;

import io.murmur.telemetry.metric.EmptyHistograms;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An OpenTelemetry SDK that exports batches on its own threads. Its queues are bounded: if the receiver is slow or down,
 * excess signals are dropped and counted, and the agent never blocks.
 */
public final class Pipeline implements AutoCloseable {
    /**
     * The cardinality limit of an instrument: enough for seven statuses of every route of the API. The SDK aggregates
     * further series into one overflow series.
     */
    public static final int SERIES_MAX = 2_048;

    /** How long {@link #close()} waits for the final export. With little CPU time, it takes over a second. */
    public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** The variables of a pipeline without exporters. */
    private static final Map<String, String> NO_EXPORTERS =
            Map.of("OTEL_TRACES_EXPORTER", "none", "OTEL_METRICS_EXPORTER", "none", "OTEL_LOGS_EXPORTER", "none");

    private final OpenTelemetrySdk sdk;
    private final EmptyHistograms emptyHistograms;

    private Pipeline(OpenTelemetrySdk sdk, EmptyHistograms emptyHistograms) {
        this.sdk = sdk;
        this.emptyHistograms = emptyHistograms;
    }

    /**
     * Creates a pipeline by the SDK's autoconfiguration.
     *
     * @param variables the {@code OTEL_*} variables, in place of the process's
     * @param readers in addition to those of the variables
     * @param set filters the SDK's internal metrics; the agent's own are filtered where they are recorded
     * @throws ConfigurationException if the SDK rejects a variable; the message can hold its value
     */
    public static Pipeline of(
            Map<String, String> variables,
            AgentResource agent,
            List<MetricReader> readers,
            MetricSet set,
            Components components) {
        EmptyHistograms emptyHistograms = new EmptyHistograms();
        OpenTelemetrySdk sdk = builder(variables, agent.resource(variables), readers, emptyHistograms, components)
                .addMeterProviderCustomizer((meters, _) -> {
                    if (set == MetricSet.BASIC) {
                        SdkMetrics.restrictToBasic(meters);
                    }
                    return meters;
                })
                .build()
                .getOpenTelemetrySdk();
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
        Map<String, String> variables = new HashMap<>(settings.variables());
        variables.put("OTEL_TRACES_EXPORTER", "none");
        return withProcessor(builder(variables, agent.resource(), List.of(), metrics, Components.PLAIN), spans);
    }

    /**
     * Creates a pipeline that exports nothing, for a host that reads its own spans and metrics.
     *
     * @param metrics collected in addition to the SDK's instruments
     */
    public static Pipeline local(
            AgentResource agent, SpanProcessor spans, MetricProducer metrics, MetricReader reader) {
        return withProcessor(
                builder(NO_EXPORTERS, agent.resource(), List.of(reader), metrics, Components.PLAIN), spans);
    }

    private static Pipeline withProcessor(AutoConfiguredOpenTelemetrySdkBuilder builder, SpanProcessor spans) {
        return of(builder.addTracerProviderCustomizer((traces, _) -> traces.addSpanProcessor(spans))
                .build()
                .getOpenTelemetrySdk());
    }

    private static AutoConfiguredOpenTelemetrySdkBuilder builder(
            Map<String, String> variables,
            Resource resource,
            List<MetricReader> readers,
            MetricProducer producer,
            Components components) {
        Map<String, String> all = new HashMap<>(variables);
        all.put("OTEL_TRACES_SAMPLER", "always_on"); // SpanPolicy samples before a span starts
        all.put("OTEL_EXPERIMENTAL_SDK_TELEMETRY_VERSION", "latest");
        all.put("OTEL_JAVA_METRICS_CARDINALITY_LIMIT", Integer.toString(SERIES_MAX));
        return SdkVariables.builder(all, components)
                .addResourceCustomizer((_, _) -> resource)
                .addTracerProviderCustomizer((traces, _) -> traces.setIdGenerator(new DerivedIds()))
                .addSpanExporterCustomizer((exporter, _) -> components.wrap(exporter))
                .addLogRecordExporterCustomizer((exporter, _) -> components.wrap(exporter))
                .addSpanProcessorCustomizer(ConsoleExporters::batched)
                .addLogRecordProcessorCustomizer(ConsoleExporters::batched)
                .addMetricExporterCustomizer((exporter, config) -> components.wrap(
                        exporter, config.getList("otel.metrics.exporter").contains("otlp")))
                .addMetricReaderCustomizer((reader, _) -> components.wrap(reader))
                .addMeterProviderCustomizer((meters, _) -> {
                    readers.forEach(reader -> meters.registerMetricReader(components.wrap(reader), _ -> SERIES_MAX));
                    return meters.registerMetricProducer(producer);
                });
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

    /** Shuts down, waiting at most {@link #CLOSE_TIMEOUT} for the final export. */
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
        return Components.PLAIN.wrap(OtlpHttpSpanExporter.builder()
                .setComponentLoader(Components.PLAIN)
                .setEndpoint(settings.endpoint() + "/v1/traces")
                .setHeaders(settings::headers)
                .setMeterProvider(MeterProvider.noop())
                .build());
    }
}
