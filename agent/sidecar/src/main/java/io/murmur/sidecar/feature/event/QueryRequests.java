package io.murmur.sidecar.feature.event;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.roster.Member;
import io.murmur.schema.MurmurAttributes.QueryOutcome;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.MemberFinder;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.feature.event.EventDocuments.ReplyDocument;
import io.murmur.sidecar.feature.service.TagRoutes;
import io.murmur.sidecar.feature.swarm.Counts;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.OpenQueries;
import io.murmur.sidecar.host.node.OpenQueries.MemberResponse;
import io.murmur.telemetry.FeatureSignals;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends queries from this agent and collects the responses. */
final class QueryRequests {
    static final Parameter WITHIN = Parameter.duration(
            "within",
            "How long to wait for responses, such as `500ms`. At most `1m`.",
            Duration.ofMillis(1),
            Duration.ofMinutes(1),
            "2s");

    /** A larger swarm is sampled down to about this many agents, so that the responses do not flood this one. */
    private static final int RESPONDERS_MAX = 1_000;

    /** The count precedes the query, so it adds to the caller's wait. */
    private static final GatherRequest COUNT = new GatherRequest(false, Duration.ofSeconds(2));

    private final Node node;
    private final EventRequests events;
    private final Counts counts;
    private final Audience.Tags tags;
    private final MemberFinder finder;
    private final FeatureSignals signals;
    private final SecureRandom random = new SecureRandom();

    QueryRequests(Node node, EventRequests events, Counts counts, Audience.Tags tags, FeatureSignals signals) {
        this.signals = signals;
        this.tags = tags;
        this.node = node;
        this.events = events;
        this.counts = counts;
        this.finder = new MemberFinder(node);
    }

    /**
     * The agents that a query is for.
     *
     * @param known as many of them as the count listed
     * @param matching their number, as far as the count covers the swarm
     */
    private record Targets(List<Member> known, int matching, CoverageDocument coverage) {}

    ApiResponse query(ApiRequest request) throws ApiException {
        int withinMillis = (int) request.duration(WITHIN).toMillis();
        Audience audience = TagRoutes.audience(request);
        Targets targets = targets(audience, TagRoutes.where(request));
        int oneIn = Math.max(1, Math.ceilDiv(respondersMax(targets), RESPONDERS_MAX));
        QueryHeader inquiry = new QueryHeader(node.self().address(), random.nextLong(), withinMillis, oneIn);
        List<Member> asked = targets.known().stream()
                .filter(member -> inquiry.selects(member.id()))
                .toList();
        Integer expected = expected(targets, asked, oneIn);
        try (OpenQueries.ResponseCollector gathering = gather(inquiry, expected)) {
            long startNanos = System.nanoTime();
            FeatureSignals sent = signals.causedBy(events.send(request, audience, inquiry));
            List<MemberResponse> responses = gathering.await(node, asked);
            sent.queried(outcome(expected, responses.size()), responses.size(), System.nanoTime() - startNanos);
            List<ReplyDocument> replies = replies(responses, asked);
            return ApiResponse.ok(new QueryDocument(
                    EventRequests.name(request),
                    expected,
                    replies.size(),
                    replies,
                    targets.matching(),
                    oneIn,
                    targets.coverage()));
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    private static QueryOutcome outcome(@Nullable Integer expected, int responses) {
        if (expected == null) {
            return QueryOutcome.UNCOUNTED;
        }
        return responses < expected ? QueryOutcome.INCOMPLETE : QueryOutcome.COMPLETE;
    }

    private Targets targets(Audience audience, List<Where> where) throws ApiException {
        if (!node.config().hierarchical()) {
            List<Member> known = known(audience);
            return new Targets(
                    known,
                    known.size(),
                    CoverageDocument.ofRoster(node.view().roster().live(), node));
        }
        Covered<Page<MemberQuery.Row>> count =
                COUNT.run(node, new MemberQuery(MemberFilter.live(audience.zone(), where), 0, PagedQuery.LIMIT_MAX));
        Page<MemberQuery.Row> page = count.answer();
        List<Member> known = page.rows().stream().map(MemberQuery.Row::member).toList();
        return new Targets(known, page.more() ? page.live() : known.size(), count.coverage());
    }

    /** The query may reach agents that a partial count did not, so the leaders' total of all agents bounds them. */
    private int respondersMax(Targets targets) throws ApiException {
        CoverageDocument coverage = targets.coverage();
        int uncounted = coverage.partial() ? Math.max(0, counts.count().live() - coverage.agents()) : 0;
        return targets.matching() + uncounted;
    }

    /** Returns the number of responses after which to stop waiting, or null if it is unknown. */
    private static @Nullable Integer expected(Targets targets, List<Member> asked, int oneIn) {
        if (targets.coverage().partial()) {
            return null;
        }
        if (oneIn == 1) {
            return targets.matching();
        }
        return targets.known().size() == targets.matching() ? Integer.valueOf(asked.size()) : null;
    }

    private OpenQueries.ResponseCollector gather(QueryHeader inquiry, @Nullable Integer asked) throws ApiException {
        try {
            return node.queries().collect(inquiry, asked == null ? Integer.MAX_VALUE : asked);
        } catch (IllegalStateException e) {
            throw new ApiException(ProblemKind.EVENTS, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the live members of a flat swarm that match the audience. */
    private List<Member> known(Audience audience) {
        return node.view().roster().select(member -> member.status().live() && audience.includes(member, tags));
    }

    private List<ReplyDocument> replies(List<MemberResponse> answers, List<Member> asked) throws ApiException {
        Map<Long, Member> members = new HashMap<>();
        asked.forEach(member -> members.put(member.id(), member));
        members.putAll(finder.byId(answers.stream()
                .map(MemberResponse::from)
                .filter(id -> !members.containsKey(id))
                .toList()));
        return answers.stream()
                .map(answer -> reply(answer, members.get(answer.from())))
                .sorted(Comparator.comparing((ReplyDocument reply) -> String.valueOf(reply.agent()))
                        .thenComparing(ReplyDocument::id))
                .toList();
    }

    private static ReplyDocument reply(MemberResponse answer, @Nullable Member member) {
        byte[] bytes = answer.text().toArray();
        String text = Encodings.utf8OrNull(bytes);
        String name = member == null ? null : member.name();
        String id = Encodings.hex(answer.from());
        return new ReplyDocument(
                name,
                id,
                id,
                name,
                text,
                text == null ? Encodings.base64(bytes) : null,
                answer.afterNanos() / 1_000_000);
    }
}
