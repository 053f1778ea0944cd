package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.hierarchical.query.summary.Summary;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateFiguresDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.QuantileDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.TopValueDocument;
import java.util.List;
import java.util.Map;

/** Derives the figures of a response from a summary. The agent and the offline check share it, so that they agree. */
final class Figures {
    private static final double ERROR_STEPS = 10_000;

    private Figures() {}

    /** @param names agents' names by their ids in hexadecimal */
    static AggregateFiguresDocument of(Summary summary, List<Double> quantiles, Map<String, String> names) {
        Shape.Kind kind = summary.shape().kind();
        Stats stats = summary.stats();
        boolean numbers = kind != Shape.Kind.TEXT && stats.count() > 0;
        return new AggregateFiguresDocument(
                stats.count(),
                kind == Shape.Kind.TEXT ? null : Reading.decimal(stats.sum()),
                numbers ? Reading.decimal(stats.mean()) : null,
                numbers ? Reading.decimal(stats.min()) : null,
                numbers ? Reading.decimal(stats.max()) : null,
                kind == Shape.Kind.HISTOGRAM ? quantiles(summary, numbers ? quantiles : List.of()) : null,
                kind == Shape.Kind.TOP ? top(summary, names) : null,
                kind == Shape.Kind.DISTINCT || kind == Shape.Kind.TEXT ? summary.distinct() : null,
                Math.ceil(summary.error() * ERROR_STEPS) / ERROR_STEPS);
    }

    private static List<QuantileDocument> quantiles(Summary summary, List<Double> quantiles) {
        return quantiles.stream()
                .map(q -> new QuantileDocument(q, Reading.decimal(summary.quantile(q))))
                .toList();
    }

    private static List<TopValueDocument> top(Summary summary, Map<String, String> names) {
        return summary.top().stream()
                .map(sample -> {
                    String id = Encodings.hex(sample.agent());
                    return new TopValueDocument(
                            id, names.get(id), Reading.decimal(sample.reading().value()));
                })
                .toList();
    }
}
