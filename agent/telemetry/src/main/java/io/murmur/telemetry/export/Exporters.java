package io.murmur.telemetry.export;

import io.murmur.telemetry.export.ExportListener.Kind;
import io.murmur.telemetry.export.ExportListener.Sending;
import io.opentelemetry.api.metrics.MeterProvider;
import io.opentelemetry.exporter.internal.FailedExportException.HttpExportException;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.metrics.OtlpHttpMetricExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InternalTelemetryVersion;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The exporters to an OTLP receiver over HTTP. A {@link ExportListener} hears whether the receiver takes the signals. */
record Exporters(ExportSettings settings, ExportListener reception) {
    private static final InternalTelemetryVersion SELF = InternalTelemetryVersion.LATEST;

    SpanExporter spans(MeterProvider meters) {
        SpanExporter spans = OtlpHttpSpanExporter.builder()
                .setEndpoint(url(Kind.TRACES))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SELF)
                .build();
        return new Spans(spans, reception);
    }

    MetricExporter metrics(Supplier<MeterProvider> meters) {
        MetricExporter metrics = OtlpHttpMetricExporter.builder()
                .setEndpoint(url(Kind.METRICS))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SELF)
                .build();
        return new Metrics(metrics, reception);
    }

    LogRecordExporter logs(MeterProvider meters) {
        LogRecordExporter logs = OtlpHttpLogRecordExporter.builder()
                .setEndpoint(url(Kind.LOGS))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SELF)
                .build();
        return new Logs(logs, reception);
    }

    private String url(Kind kind) {
        return settings.endpoint() + kind.path();
    }

    private static CompletableResultCode watched(Sending sending, CompletableResultCode result) {
        return result.whenComplete(() -> {
            Throwable failure = result.getFailureThrowable();
            if (result.isSuccess()) {
                sending.taken();
            } else if (failure instanceof HttpExportException refusal && refusal.getResponse() != null) {
                sending.failed(true, "it answers " + refusal.getResponse().getStatusCode());
            } else {
                sending.failed(false, why(failure));
            }
        });
    }

    private static String why(@Nullable Throwable failure) {
        Throwable last = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case HttpTimeoutException _ -> {
                    return "no answer comes in time";
                }
                case UnresolvedAddressException _, UnknownHostException _ -> {
                    return "there is no address for that name";
                }
                default -> last = cause;
            }
        }
        return switch (last) {
            case null -> "the sending was given up";
            case ConnectException _, ClosedChannelException _ -> "nothing listens there";
            default -> last.getMessage() == null ? last.getClass().getSimpleName() : last.getMessage();
        };
    }

    private record Spans(SpanExporter to, ExportListener reception) implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return watched(reception.begin(Kind.TRACES, spans.size()), to.export(spans));
        }

        @Override
        public CompletableResultCode flush() {
            return to.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return to.shutdown();
        }
    }

    private record Logs(LogRecordExporter to, ExportListener reception) implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> logs) {
            return watched(reception.begin(Kind.LOGS, logs.size()), to.export(logs));
        }

        @Override
        public CompletableResultCode flush() {
            return to.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return to.shutdown();
        }
    }

    private record Metrics(MetricExporter to, ExportListener reception) implements MetricExporter {
        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            reception.dropped(SdkMetrics.dropped(metrics));
            return watched(reception.begin(Kind.METRICS, 0), to.export(metrics));
        }

        @Override
        public CompletableResultCode flush() {
            return to.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return to.shutdown();
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return to.getAggregationTemporality(type);
        }

        @Override
        public Aggregation getDefaultAggregation(InstrumentType type) {
            return to.getDefaultAggregation(type);
        }

        @Override
        public MemoryMode getMemoryMode() {
            return to.getMemoryMode();
        }
    }
}
