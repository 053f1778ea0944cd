package io.murmur.schema.testing;

import io.murmur.schema.MurmurSchema;
import io.murmur.schema.check.Coverage;
import io.murmur.schema.check.CoverageLog;
import io.murmur.schema.check.Examples;
import io.murmur.schema.check.Finding;
import io.murmur.schema.check.Sample;
import io.murmur.schema.check.SampleChecker;
import io.murmur.schema.check.SampleVerdict;
import io.murmur.schema.check.SdkSamples;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.SimpleLogRecordProcessor;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.testing.exporter.InMemoryLogRecordExporter;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Provides a fresh in-memory OpenTelemetry SDK for each test, and fails the test if the code under test emits anything
 * that the registry does not declare.
 *
 * <pre>{@code
 * @RegisterExtension
 * final LiveCheck live = new LiveCheck();
 * }</pre>
 *
 * <p>If the system property {@value #FOLDER} is set, each test class's coverage is written to that directory for the
 * check at the end of the build. The SDK's resource is only an example and does not count towards coverage; pass real
 * ones to {@link #check(Resource)}.
 */
public final class LiveCheck implements BeforeEachCallback, AfterEachCallback {
    /** The system property that names the folder of a module's {@link CoverageLog}. */
    static final String FOLDER = "murmur.live-check";

    private static final SampleChecker CHECKER = new SampleChecker(MurmurSchema.SCHEMA);
    private static final Resource RESOURCE =
            Resource.getDefault().merge(Resource.create(Examples.resource(MurmurSchema.SCHEMA)));

    private final IdGenerator ids;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private InMemoryMetricReader metrics = InMemoryMetricReader.create();
    private InMemorySpanExporter spans = InMemorySpanExporter.create();
    private InMemoryLogRecordExporter events = InMemoryLogRecordExporter.create();
    private OpenTelemetrySdk sdk = OpenTelemetrySdk.builder().build();
    private Coverage coverage = new Coverage(MurmurSchema.SCHEMA);

    public LiveCheck() {
        this(IdGenerator.random());
    }

    /** @param ids the SDK's generator of trace and span IDs */
    public LiveCheck(IdGenerator ids) {
        this.ids = ids;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        open();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        List<Finding> violations =
                findings().stream().filter(Finding::violation).toList();
        sdk.close();
        Exercised.of(context).add(context.getRequiredTestClass().getName(), coverage);
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.stream()
                    .map(Finding::toString)
                    .collect(Collectors.joining("\n", "emitted, but not declared so in the registry:\n", "")));
        }
    }

    void open() {
        metrics = InMemoryMetricReader.create();
        spans = InMemorySpanExporter.create();
        events = InMemoryLogRecordExporter.create();
        coverage = new Coverage(MurmurSchema.SCHEMA);
        findings.clear();
        sdk = OpenTelemetrySdk.builder()
                .setMeterProvider(SdkMeterProvider.builder()
                        .setResource(RESOURCE)
                        .registerMetricReader(metrics)
                        .build())
                .setTracerProvider(SdkTracerProvider.builder()
                        .setResource(RESOURCE)
                        .setIdGenerator(ids)
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .setLoggerProvider(SdkLoggerProvider.builder()
                        .setResource(RESOURCE)
                        .addLogRecordProcessor(SimpleLogRecordProcessor.create(events))
                        .build())
                .build();
    }

    /** Returns the SDK for the code under test; new for each test. */
    public OpenTelemetrySdk openTelemetry() {
        return sdk;
    }

    /** Collects the current metrics. */
    public List<MetricData> metrics() {
        List<MetricData> now = List.copyOf(metrics.collectAllMetrics());
        now.forEach(this::check);
        return now;
    }

    /** The spans ended so far. */
    public List<SpanData> spans() {
        return spans.getFinishedSpanItems();
    }

    /** The log records so far. */
    public List<LogRecordData> events() {
        return events.getFinishedLogRecordItems();
    }

    /** Returns the distinct findings so far. Only violations fail a test. */
    public List<Finding> findings() {
        metrics();
        spans().forEach(this::check);
        events().forEach(this::check);
        return List.copyOf(findings);
    }

    /** Also checks a metric from another SDK, with its resource. */
    public void check(MetricData data) {
        check(SdkSamples.of(data), data.getResource());
    }

    /** As {@link #check(MetricData)}. */
    public void check(SpanData data) {
        check(SdkSamples.of(data), data.getResource());
    }

    /** As {@link #check(MetricData)}. */
    public void check(LogRecordData data) {
        check(SdkSamples.of(data), data.getResource());
    }

    /** Also checks an agent's resource. */
    public void check(Resource resource) {
        check(SdkSamples.of(resource), resource);
    }

    /** How much of the registry this test exercised so far. */
    public Coverage coverage() {
        findings();
        return coverage;
    }

    private void check(Sample sample, Resource resource) {
        CHECKER.check(sample, SdkSamples.of(resource))
                .all()
                .map(SampleVerdict::findings)
                .forEach(findings::addAll);
        coverage.saw(sample);
    }
}
