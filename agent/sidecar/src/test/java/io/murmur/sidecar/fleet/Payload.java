package io.murmur.sidecar.fleet;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An agent's metrics export as a pre-encoded HTTP request. Fields that vary by agent or time have a fixed length and
 * overwrite a marker, so that ten thousand agents take little CPU from the Collector.
 */
final class Payload {
    private static final long TIME = 0x7A11_E5C0_FFEE_0123L;
    private static final long COUNT = 0x7B22_E5C0_FFEE_4567L;
    private static final String ID = "feedfacecafebeef";
    private static final String NAME = "agent-######";
    private static final Map<String, String> OWN = Map.of(
            "service.instance.id", ID,
            "murmur.agent.id", ID,
            "murmur.agent.name", NAME);

    private final byte[] request;
    private final int series;
    private final List<Integer> times;
    private final List<Integer> counts;
    private final List<Integer> ids;
    private final List<Integer> names;

    /**
     * Encodes the request.
     *
     * @param host the destination, as host:port
     * @param export a real agent's export
     */
    Payload(String host, ExportMetricsServiceRequest export) {
        ExportMetricsServiceRequest.Builder marked = export.toBuilder();
        marked.getResourceMetricsBuilderList().forEach(Payload::mark);
        series = 1 // target_info
                + export.getResourceMetricsList().stream()
                        .flatMap(resource -> resource.getScopeMetricsList().stream())
                        .flatMap(scope -> scope.getMetricsList().stream())
                        .mapToInt(Payload::series)
                        .sum();
        byte[] body = marked.build().toByteArray();
        byte[] head = ("POST /v1/metrics HTTP/1.1\r\nHost: " + host
                        + "\r\nContent-Type: application/x-protobuf\r\nContent-Length: " + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        request = ByteBuffer.allocate(head.length + body.length)
                .put(head)
                .put(body)
                .array();
        times = offsets(little(8).putLong(TIME).array());
        counts = offsets(little(8).putLong(COUNT).array());
        ids = offsets(ID.getBytes(StandardCharsets.US_ASCII));
        names = offsets(NAME.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the number of Prometheus series per agent. */
    int series() {
        return series;
    }

    private static int series(Metric metric) {
        return metric.getSum().getDataPointsCount()
                + metric.getGauge().getDataPointsCount()
                + metric.getHistogram().getDataPointsList().stream()
                        .mapToInt(point -> point.getBucketCountsCount() + 2) // plus _sum and _count
                        .sum();
    }

    private static void mark(ResourceMetrics.Builder resource) {
        Resource.Builder agent = resource.getResourceBuilder();
        for (KeyValue.Builder attribute : agent.getAttributesBuilderList()) {
            String own = OWN.get(attribute.getKey());
            if (own != null) {
                attribute.setValue(AnyValue.newBuilder().setStringValue(own));
            }
        }
        for (ScopeMetrics.Builder scope : resource.getScopeMetricsBuilderList()) {
            scope.getMetricsBuilderList().forEach(Payload::mark);
        }
    }

    /** Marks timestamps and counters as variable. Other values stay as the real agent exported them. */
    private static void mark(Metric.Builder metric) {
        switch (metric.getDataCase()) {
            case SUM ->
                metric.getSumBuilder().getDataPointsBuilderList().forEach(point -> {
                    point.setTimeUnixNano(TIME);
                    if (metric.getSum().getIsMonotonic() && point.hasAsInt()) {
                        point.setAsInt(COUNT);
                    }
                });
            case GAUGE ->
                metric.getGaugeBuilder()
                        .getDataPointsBuilderList()
                        .forEach((NumberDataPoint.Builder point) -> point.setTimeUnixNano(TIME));
            case HISTOGRAM ->
                metric.getHistogramBuilder().getDataPointsBuilderList().forEach((HistogramDataPoint.Builder point) -> {
                    point.setTimeUnixNano(TIME).setCount(COUNT);
                    for (int i = 0; i < point.getBucketCountsCount(); i++) {
                        point.setBucketCounts(i, i == 0 ? COUNT : 0);
                    }
                });
            default -> throw new IllegalArgumentException("unexpected metric type " + metric.getDataCase());
        }
    }

    private static ByteBuffer little(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private List<Integer> offsets(byte[] mark) {
        List<Integer> found = new ArrayList<>();
        for (int at = 0; at <= request.length - mark.length; at++) {
            if (ByteBuffer.wrap(request, at, mark.length).equals(ByteBuffer.wrap(mark))) {
                found.add(at);
            }
        }
        return found;
    }

    /** Returns an agent's request for the current time, with all counters at {@code count}. */
    byte[] of(int agent, long count) {
        byte[] export = request.clone();
        ByteBuffer numbers = ByteBuffer.wrap(export).order(ByteOrder.LITTLE_ENDIAN);
        long now = System.currentTimeMillis() * 1_000_000;
        times.forEach(at -> numbers.putLong(at, now));
        counts.forEach(at -> numbers.putLong(at, count));
        byte[] id = "%016x".formatted(agent * 0x9E37_79B9_7F4A_7C15L).getBytes(StandardCharsets.US_ASCII);
        ids.forEach(at -> System.arraycopy(id, 0, export, at, id.length));
        byte[] name = "agent-%06d".formatted(agent).getBytes(StandardCharsets.US_ASCII);
        names.forEach(at -> System.arraycopy(name, 0, export, at, name.length));
        return export;
    }
}
