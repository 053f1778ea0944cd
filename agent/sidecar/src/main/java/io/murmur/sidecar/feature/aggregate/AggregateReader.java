package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.aggregate.publish.PublishedTotal;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.summary.Sample;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gets the figures of aggregates, from a published result or a gather. Thread-safe; calls block. */
final class AggregateReader {
    private final Node node;
    private final MemberFinder members;
    private final RecentGathers recent;

    AggregateReader(Node node) {
        this.node = node;
        this.members = new MemberFinder(node);
        this.recent = new RecentGathers(node);
    }

    /** @param fresh whether to gather even if there is a published result */
    AggregateDocument read(Definition definition, List<Double> quantiles, GatherRequest gather, boolean fresh)
            throws ApiException {
        Covered<Total> published = fresh || gather.group() ? null : published(definition);
        Covered<Total> total = published == null ? gather.run(node, new AggregateQuery(definition, 0)) : published;
        return document(definition, total, quantiles, names(total, published == null && !gather.group()), null);
    }

    /** Reads for a watch, which may reuse a recent gather. */
    AggregateDocument poll(Definition definition, List<Double> quantiles) throws ApiException {
        Covered<Total> published = published(definition);
        Covered<Total> total = published == null ? recent.get(new AggregateQuery(definition, 0)) : published;
        return document(definition, total, quantiles, names(total, published == null), null);
    }

    /**
     * Reads with a proof.
     *
     * @param agent a name or an id; null for this agent, which need not have a value
     */
    AggregateDocument prove(Definition definition, List<Double> quantiles, GatherRequest gather, @Nullable String agent)
            throws ApiException {
        if (gather.group()) {
            throw ApiException.badRequest(
                    "a proof leads to the figures of the swarm, so it cannot be combined with group");
        }
        Covered<Total> total = gather.run(
                node, new AggregateQuery(definition, agent == null ? node.self().id() : idOf(agent)));
        if (agent != null && total.answer().proof() == null) {
            throw notFound("no value of " + agent + " is part of " + definition.name(), total.coverage());
        }
        return document(
                definition,
                total,
                quantiles,
                names(total, true),
                AggregateProofCheck.encode(definition, total.answer()));
    }

    private long idOf(String agent) throws ApiException {
        OptionalLong id = GatherParameters.id(agent);
        if (id.isPresent()) {
            return id.getAsLong();
        }
        Covered<List<Member>> named = members.byName(agent);
        List<Member> live =
                named.answer().stream().filter(member -> member.status().live()).toList();
        if (live.isEmpty()) {
            throw notFound("no live member is named " + agent, named.coverage());
        }
        if (live.size() > 1) {
            throw ApiException.badRequest("several members are named " + agent + "; use an id");
        }
        return live.getFirst().id();
    }

    private static ApiException notFound(String detail, CoverageDocument coverage) {
        return new ApiException(
                coverage.partial()
                        ? Problem.of(
                                ProblemKind.PARTIAL, detail + ", but the answer is partial: " + coverage.explanation())
                        : Problem.notFound(detail));
    }

    private @Nullable Covered<Total> published(Definition definition) {
        if (!definition.publish() || !node.config().hierarchical()) {
            return null;
        }
        long nowMillis = node.wallMillis(node.nowNanos());
        PublishedTotal found = PublishedTotal.find(node.view().state(), definition, nowMillis, new Hasher());
        return found == null
                ? null
                : new Covered<>(
                        found.total(),
                        CoverageDocument.of(found.coverage(), found.outcome(), found.ageMillis(nowMillis)));
    }

    /** @param gather whether to ask other groups, which would defeat the purpose of a local read */
    private Map<String, String> names(Covered<Total> total, boolean gather) throws ApiException {
        List<Long> ids =
                total.answer().summary().top().stream().map(Sample::agent).toList();
        Stream<Member> found = gather
                ? members.byId(ids).values().stream()
                : ids.stream()
                        .flatMap(id -> Stream.ofNullable(node.view().roster().find(id)));
        Map<String, String> names = new HashMap<>();
        found.forEach(member -> names.put(Encodings.hex(member.id()), member.name()));
        return names;
    }

    private AggregateDocument document(
            Definition definition,
            Covered<Total> total,
            List<Double> quantiles,
            Map<String, String> names,
            @Nullable String proof) {
        return new AggregateDocument(
                AggregateDefinitionDocument.of(definition),
                Figures.of(total.answer().summary(), quantiles, names),
                total.coverage().ofTotal(node),
                proof);
    }
}
