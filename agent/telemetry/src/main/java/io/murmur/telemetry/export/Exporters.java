package io.murmur.telemetry.export;

import io.murmur.telemetry.export.ExportListener.Export;
import io.murmur.telemetry.export.ExportListener.Kind;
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

/** Creates OTLP/HTTP exporters that report each outcome to an {@link ExportListener}. */
record Exporters(ExportSettings settings, ExportListener listener) {
    private static final InternalTelemetryVersion SDK_METRICS_VERSION = InternalTelemetryVersion.LATEST;

    SpanExporter spans(MeterProvider meters) {
        SpanExporter spans = OtlpHttpSpanExporter.builder()
                .setEndpoint(url(Kind.TRACES))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                .build();
        return new Spans(spans, listener);
    }

    MetricExporter metrics(Supplier<MeterProvider> meters) {
        MetricExporter metrics = OtlpHttpMetricExporter.builder()
                .setEndpoint(url(Kind.METRICS))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                .build();
        return new Metrics(metrics, listener);
    }

    LogRecordExporter logs(MeterProvider meters) {
        LogRecordExporter logs = OtlpHttpLogRecordExporter.builder()
                .setEndpoint(url(Kind.LOGS))
                .setHeaders(settings::headers)
                .setMeterProvider(meters)
                .setInternalTelemetryVersion(SDK_METRICS_VERSION)
                .build();
        return new Logs(logs, listener);
    }

    private String url(Kind kind) {
        return settings.endpoint() + kind.path();
    }

    private static CompletableResultCode reportOutcome(Export export, CompletableResultCode result) {
        return result.whenComplete(() -> {
            Throwable failure = result.getFailureThrowable();
            if (result.isSuccess()) {
                export.succeeded();
            } else if (failure instanceof HttpExportException rejection && rejection.getResponse() != null) {
                export.failed(true, "HTTP status " + rejection.getResponse().getStatusCode());
            } else {
                export.failed(false, describe(failure));
            }
        });
    }

    private static String describe(@Nullable Throwable failure) {
        Throwable last = null;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case HttpTimeoutException _ -> {
                    return "request timed out";
                }
                case UnresolvedAddressException _, UnknownHostException _ -> {
                    return "unknown host";
                }
                default -> last = cause;
            }
        }
        return switch (last) {
            case null -> "export aborted";
            case ConnectException _, ClosedChannelException _ -> "connection failed";
            default -> last.getMessage() == null ? last.getClass().getSimpleName() : last.getMessage();
        };
    }

    private record Spans(SpanExporter delegate, ExportListener listener) implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return reportOutcome(listener.start(Kind.TRACES, spans.size()), delegate.export(spans));
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }
    }

    private record Logs(LogRecordExporter delegate, ExportListener listener) implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> logs) {
            return reportOutcome(listener.start(Kind.LOGS, logs.size()), delegate.export(logs));
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }
    }

    private record Metrics(MetricExporter delegate, ExportListener listener) implements MetricExporter {
        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            listener.dropped(SdkMetrics.dropped(metrics));
            return reportOutcome(listener.start(Kind.METRICS, 0), delegate.export(metrics));
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return delegate.getAggregationTemporality(type);
        }

        @Override
        public Aggregation getDefaultAggregation(InstrumentType type) {
            return delegate.getDefaultAggregation(type);
        }

        @Override
        public MemoryMode getMemoryMode() {
            return delegate.getMemoryMode();
        }
    }
}
