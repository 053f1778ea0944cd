package io.murmur.telemetry.export;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.logging.LoggingMetricExporter;
import io.opentelemetry.exporter.logging.LoggingSpanExporter;
import io.opentelemetry.exporter.logging.SystemOutLogRecordExporter;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** What a host adds to an SDK, whether variables or a declarative file configure it. */
public final class Components implements ComponentLoader {
    /** Reports nothing, and changes no reader. */
    public static final Components PLAIN = new Components(ExportListener.NONE, UnaryOperator.identity(), () -> null);

    private static final ComponentLoader CLASS_PATH = ComponentLoader.forClassLoader(Components.class.getClassLoader());

    private final Senders senders;
    private final UnaryOperator<MetricReader> readers;
    private final Consumer<Boolean> accepted;
    private final UnaryOperator<String> escape;

    /**
     * @param listener receives the outcome of each export
     * @param readers wraps each metric reader
     * @param defaultTls the context for HTTPS without configured authorities; returns null to use the SDK's
     */
    public Components(
            ExportListener listener, UnaryOperator<MetricReader> readers, Supplier<@Nullable SSLContext> defaultTls) {
        this(listener, readers, defaultTls, _ -> {}, UnaryOperator.identity());
    }

    /**
     * Creates the components of an agent.
     *
     * @param accepted learns whether the receiver has accepted each export of metrics, if only in part
     * @param escape makes text safe to print as one line of the console
     */
    public Components(
            ExportListener listener,
            UnaryOperator<MetricReader> readers,
            Supplier<@Nullable SSLContext> defaultTls,
            Consumer<Boolean> accepted,
            UnaryOperator<String> escape) {
        this(new Senders(listener, defaultTls, false), readers, accepted, escape);
    }

    private Components(
            Senders senders,
            UnaryOperator<MetricReader> readers,
            Consumer<Boolean> accepted,
            UnaryOperator<String> escape) {
        this.senders = senders;
        this.readers = readers;
        this.accepted = accepted;
        this.escape = escape;
    }

    /** Returns components for checking a configuration. They send nothing. */
    public static Components dryRun() {
        return new Components(
                new Senders(ExportListener.NONE, () -> null, true),
                UnaryOperator.identity(),
                _ -> {},
                UnaryOperator.identity());
    }

    public boolean isDryRun() {
        return senders.dryRun();
    }

    public MetricReader wrap(MetricReader reader) {
        return readers.apply(reader);
    }

    public SpanExporter wrap(SpanExporter exporter) {
        if (exporter instanceof LoggingSpanExporter && !isDryRun()) {
            ConsoleExporters.print(escape);
        }
        return new Batch.Spans(exporter);
    }

    public LogRecordExporter wrap(LogRecordExporter exporter) {
        return new Batch.Logs(
                exporter,
                exporter instanceof SystemOutLogRecordExporter
                        ? log -> ConsoleExporters.escaped(log, escape)
                        : UnaryOperator.identity());
    }

    /**
     * Wraps an exporter of metrics.
     *
     * @param hasReceiver whether metrics also go to a receiver, whose outcomes count in place of the console's
     */
    public MetricExporter wrap(MetricExporter exporter, boolean hasReceiver) {
        if (exporter instanceof LoggingMetricExporter && !isDryRun()) {
            ConsoleExporters.print(escape);
            if (hasReceiver) {
                return exporter;
            }
        }
        return new Batch.Metrics(exporter, senders.listener(), accepted);
    }

    /** Loads only the SDK's own services. Those of an application that embeds the agent are meant for its own SDK. */
    @Override
    public <T> Iterable<T> load(Class<T> type) {
        if (type == HttpSenderProvider.class || type == GrpcSenderProvider.class) {
            return List.of(type.cast(senders));
        }
        return StreamSupport.stream(CLASS_PATH.load(type).spliterator(), false)
                .filter(service -> service.getClass().getName().matches("io\\.opentelemetry\\.(sdk|exporter)\\..*"))
                .toList();
    }
}
