package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.LatestValueStream.Snapshot;
import io.murmur.sidecar.api.http.PolledWatches;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Polls the aggregates that clients watch, because no event announces a change in another group. */
final class AggregateWatches {
    static final String EVENT = "aggregate";

    private final AggregateRequests requests;
    private final AggregateReader reader;
    private final PolledWatches polls;

    private record Subject(String name, List<Double> quantiles, boolean acceptsPart) {}

    AggregateWatches(AggregateRequests requests, AggregateReader reader) {
        Node node = requests.node();
        this.requests = requests;
        this.reader = reader;
        this.polls = new PolledWatches(EVENT, node.config().api().heartbeat().nanos(), node::running);
    }

    ApiResponse watch(Definition definition, List<Double> quantiles, boolean acceptsPart) {
        Subject subject = new Subject(definition.name(), quantiles, acceptsPart);
        return polls.watch(subject, new Poll(definition, subject));
    }

    private final class Poll implements PolledWatches.Source {
        private final Subject subject;
        private Definition definition;

        Poll(Definition definition, Subject subject) {
            this.definition = definition;
            this.subject = subject;
        }

        @Override
        public @Nullable Snapshot read() throws ApiException {
            AggregateDocument document = document();
            CoverageDocument coverage = document.coverage();
            if (coverage != null && coverage.partial() && !subject.acceptsPart()) {
                return null;
            }
            // the age alone is no change
            return new Snapshot(
                    document,
                    new AggregateDocument(
                            document.definition(),
                            document.figures(),
                            coverage == null ? null : coverage.olderBy(-coverage.ageMillis()),
                            null));
        }

        private AggregateDocument document() throws ApiException {
            Definition current = requests.find(definition.name());
            if (current == null) {
                return new AggregateDocument(AggregateDefinitionDocument.of(definition), null, null, null);
            }
            definition = current;
            return reader.poll(current, subject.quantiles());
        }
    }
}
