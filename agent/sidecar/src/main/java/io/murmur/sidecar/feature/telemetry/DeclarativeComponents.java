package io.murmur.sidecar.feature.telemetry;

import io.murmur.telemetry.export.CollectorNames;
import io.murmur.telemetry.export.Components;
import io.murmur.telemetry.export.MappingReader;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.opentelemetry.api.incubator.config.DeclarativeConfigException;
import io.opentelemetry.api.incubator.config.DeclarativeConfigProperties;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.prometheus.PrometheusHttpServer;
import io.opentelemetry.sdk.autoconfigure.spi.internal.ComponentProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.InternalTelemetryVersion;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.export.CollectionRegistration;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReader;
import io.opentelemetry.sdk.metrics.export.PeriodicMetricReaderBuilder;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The components that a declarative file can name: those of the SDK, wrapped by the agent, and its id generator. */
record DeclarativeComponents(Components components, Supplier<List<String>> hosts) implements ComponentLoader {
    static final String IDS = "murmur_derived";
    /** The key of a metric exporter's settings that holds those of its periodic reader. */
    static final String PERIODIC = "murmur_periodic";

    @Override
    public <T> Iterable<T> load(Class<T> type) {
        if (type != ComponentProvider.class) {
            return components.load(type);
        }
        List<ComponentProvider> sdk = ComponentLoader.loadList(components, ComponentProvider.class);
        return Stream.concat(
                        sdk.stream().map(this::wrap),
                        Stream.of(new Provider(IdGenerator.class, IDS, _ -> new DerivedIds())))
                .map(type::cast)
                .toList();
    }

    private ComponentProvider wrap(ComponentProvider sdk) {
        Class<?> type = sdk.getType();
        String name = sdk.getName();
        if (type == SpanExporter.class) {
            return new Provider(type, name, config -> components.wrap((SpanExporter) sdk.create(config)));
        }
        if (type == LogRecordExporter.class) {
            return new Provider(type, name, config -> components.wrap((LogRecordExporter) sdk.create(config)));
        }
        if (type == MetricExporter.class) {
            return new Provider(MetricReader.class, name, config -> components.wrap(periodic(sdk, config)));
        }
        if (type == MetricReader.class) {
            return new Provider(type, name, config -> components.wrap(prometheus(sdk, config)));
        }
        return sdk;
    }

    private MetricReader periodic(ComponentProvider exporter, DeclarativeConfigProperties config) {
        DeclarativeConfigProperties settings = config.getStructured(PERIODIC);
        if (settings == null) {
            throw new DeclarativeConfigException("it needs a periodic reader");
        }
        PeriodicMetricReaderBuilder reader = PeriodicMetricReader.builder(
                        components.wrap((MetricExporter) exporter.create(config), true))
                .setInternalTelemetryVersion(InternalTelemetryVersion.LATEST)
                .setInterval(Duration.ofMillis(settings.getInt("interval", 60_000)));
        Integer batchSize = settings.getInt("max_export_batch_size/development");
        return (batchSize == null ? reader : reader.setMaxExportBatchSize(batchSize)).build();
    }

    private MetricReader prometheus(ComponentProvider server, DeclarativeConfigProperties config) {
        if (config.getStructured(PERIODIC) != null) {
            throw new DeclarativeConfigException("it needs a pull reader");
        }
        if (components.isDryRun()) {
            return new IdleReader(); // a check must not bind the port, which a running agent may have
        }
        // The SDK yields the file's settings only as a running server.
        PrometheusHttpServer unguarded = (PrometheusHttpServer) server.create(config);
        unguarded.close();
        // The full set keeps the endpoint's own names beside the Collector's.
        return new MappingReader(
                new ScrapeServer(hosts).start(unguarded.toBuilder()), new CollectorNames(MetricSet.ALL));
    }

    private record IdleReader() implements MetricReader {
        @Override
        public void register(CollectionRegistration metrics) {}

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return AggregationTemporality.CUMULATIVE;
        }

        @Override
        public CompletableResultCode forceFlush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return CompletableResultCode.ofSuccess();
        }
    }

    private record Provider(Class<?> getType, String getName, Function<DeclarativeConfigProperties, Object> factory)
            implements ComponentProvider {
        @Override
        public Object create(DeclarativeConfigProperties config) {
            return factory.apply(config);
        }
    }
}
