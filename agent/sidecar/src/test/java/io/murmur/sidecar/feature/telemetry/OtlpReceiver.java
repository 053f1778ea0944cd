package io.murmur.sidecar.feature.telemetry;

import com.google.protobuf.InvalidProtocolBufferException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.check.Finding;
import io.murmur.schema.check.SampleChecker;
import io.murmur.schema.live.OtlpSamples;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * A loopback OTLP/HTTP receiver that stores what it receives, and can stall or reject. Closing it fails the test if any
 * signal violated the registry.
 */
public final class OtlpReceiver implements AutoCloseable {
    private static final long TIMEOUT_NANOS = 60_000_000_000L;
    private static final SampleChecker CHECKER = new SampleChecker(MurmurSchema.SCHEMA);

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<ReceivedSpan> spans = new ArrayList<>();
    private final List<io.opentelemetry.proto.logs.v1.LogRecord> logs = new ArrayList<>();
    private final Map<String, Metric> metrics = new HashMap<>();
    private final Set<Finding> violations = new LinkedHashSet<>();
    private Mode mode = Mode.ACCEPT;
    private int waiting;
    private final AtomicInteger refusedMetrics = new AtomicInteger();
    private volatile BiConsumer<String, List<Metric>> metricsListener = (_, _) -> {};

    /** How the receiver responds. */
    enum Mode {
        ACCEPT,
        /** Accepts the connection but does not respond. */
        STALL,
        /** Responds with 503. */
        REJECT,
        /** Responds with 404 to metrics and logs. */
        TRACES_ONLY
    }

    /** A span and the id of the agent that exported it. */
    public record ReceivedSpan(String agent, Span span) {
        public String trace() {
            return hex(span.getTraceId().toByteArray());
        }

        public String id() {
            return hex(span.getSpanId().toByteArray());
        }

        public String parent() {
            return hex(span.getParentSpanId().toByteArray());
        }
    }

    public OtlpReceiver() throws IOException {
        this(0);
    }

    /** Listens on a given port, to simulate a restart. */
    OtlpReceiver(int port) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Passes each export of metrics to a listener, with its agent's id. */
    void onMetrics(BiConsumer<String, List<Metric>> listener) {
        metricsListener = listener;
    }

    int refusedMetrics() {
        return refusedMetrics.get();
    }

    /** Changes the mode, also for requests that are stalled. */
    void setMode(Mode next) {
        lock.lock();
        try {
            mode = next;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        boolean accepts;
        int refusal;
        lock.lock();
        try {
            waiting++;
            changed.signalAll();
            while (mode == Mode.STALL) {
                changed.awaitUninterruptibly();
            }
            waiting--;
            accepts = mode == Mode.ACCEPT
                    || (mode == Mode.TRACES_ONLY
                            && exchange.getRequestURI().getPath().equals("/v1/traces"));
            refusal = mode == Mode.TRACES_ONLY ? 404 : 503;
            if (accepts) {
                store(exchange.getRequestURI().getPath(), body);
            } else if (exchange.getRequestURI().getPath().equals("/v1/metrics")) {
                refusedMetrics.incrementAndGet();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        exchange.sendResponseHeaders(accepts ? 200 : refusal, -1);
        exchange.close();
    }

    private void store(String path, byte[] body) throws InvalidProtocolBufferException {
        switch (path) {
            case "/v1/traces" -> store(ExportTraceServiceRequest.parseFrom(body));
            case "/v1/metrics" -> store(ExportMetricsServiceRequest.parseFrom(body));
            case "/v1/logs" -> store(ExportLogsServiceRequest.parseFrom(body));
            default -> throw new IllegalArgumentException("not an OTLP path: " + path);
        }
    }

    private void store(ExportTraceServiceRequest request) {
        validate(OtlpSamples.of(request));
        for (ResourceSpans all : request.getResourceSpansList()) {
            String agent = agent(all.getResource());
            all.getScopeSpansList()
                    .forEach(scope -> scope.getSpansList().forEach(span -> spans.add(new ReceivedSpan(agent, span))));
        }
    }

    private void store(ExportMetricsServiceRequest request) {
        validate(OtlpSamples.of(request));
        request.getResourceMetricsList()
                .forEach(all -> metricsListener.accept(
                        agent(all.getResource()),
                        all.getScopeMetricsList().stream()
                                .flatMap(scope -> scope.getMetricsList().stream())
                                .toList()));
        request.getResourceMetricsList()
                .forEach(all -> all.getScopeMetricsList()
                        .forEach(scope ->
                                scope.getMetricsList().forEach(metric -> metrics.put(metric.getName(), metric))));
    }

    private void store(ExportLogsServiceRequest request) {
        validate(OtlpSamples.of(request));
        request.getResourceLogsList()
                .forEach(all -> all.getScopeLogsList().forEach(scope -> logs.addAll(scope.getLogRecordsList())));
    }

    private void validate(List<io.murmur.schema.live.ReceivedSample> samples) {
        samples.stream()
                .flatMap(sample ->
                        CHECKER.check(sample.sample(), sample.resource()).all())
                .flatMap(verdict -> verdict.findings().stream())
                .filter(Finding::violation)
                .forEach(violations::add);
    }

    private static String agent(Resource resource) {
        return text(resource.getAttributesList(), "murmur.agent.id");
    }

    static String text(List<KeyValue> attributes, String key) {
        return attributes.stream()
                .filter(attribute -> attribute.getKey().equals(key))
                .map(attribute -> attribute.getValue().getStringValue())
                .findFirst()
                .orElse("");
    }

    private static String hex(byte[] bytes) {
        return java.util.HexFormat.of().formatHex(bytes);
    }

    /** Returns the spans received so far. */
    public List<ReceivedSpan> spans() {
        lock.lock();
        try {
            return List.copyOf(spans);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the log records received so far. */
    List<io.opentelemetry.proto.logs.v1.LogRecord> logs() {
        lock.lock();
        try {
            return List.copyOf(logs);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a counter's most recent data points, or an empty list. */
    public List<NumberDataPoint> sum(String name) {
        lock.lock();
        try {
            Metric metric = metrics.get(name);
            return metric == null ? List.of() : metric.getSum().getDataPointsList();
        } finally {
            lock.unlock();
        }
    }

    /** Sums either the data points of a counter that have an error type, or those that have none. */
    long sum(String name, boolean failed) {
        return sum(name).stream()
                .filter(point -> text(point.getAttributesList(), "error.type").isEmpty() != failed)
                .mapToLong(NumberDataPoint::getAsInt)
                .sum();
    }

    /** Returns whether a metric has been received. */
    boolean hasMetric(String metric) {
        lock.lock();
        try {
            return metrics.containsKey(metric);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of stalled requests. */
    int waiting() {
        lock.lock();
        try {
            return waiting;
        } finally {
            lock.unlock();
        }
    }

    /** Blocks until the condition holds, checking after every export. Fails on timeout. */
    public void await(String what, BooleanSupplier condition) throws InterruptedException {
        long left = TIMEOUT_NANOS;
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                if (left <= 0) {
                    throw new AssertionError("timed out waiting for: " + what);
                }
                left -= TimeUnit.MILLISECONDS.toNanos(50)
                        - Math.max(0, changed.awaitNanos(TimeUnit.MILLISECONDS.toNanos(50)));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops listening. */
    void stop() {
        setMode(Mode.ACCEPT);
        server.stop(0);
    }

    @Override
    public void close() {
        stop();
        threads.shutdownNow();
        lock.lock();
        try {
            if (!violations.isEmpty()) {
                throw new AssertionError("signals violate the registry: " + violations);
            }
        } finally {
            lock.unlock();
        }
    }
}
