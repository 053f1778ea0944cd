package io.murmur.sidecar.event;

import io.murmur.protocol.event.Audience;
import io.murmur.protocol.event.QueryHeader;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.event.EventDocuments.QueryDocument;
import io.murmur.sidecar.event.EventDocuments.ReplyDocument;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.OpenQueries;
import io.murmur.sidecar.node.OpenQueries.MemberResponse;
import io.murmur.sidecar.service.TagRoutes;
import io.murmur.sidecar.swarm.Counts;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    private final Node node;
    private final EventRequests events;
    private final Counts counts;
    private final Audience.Tags tags;
    private final SecureRandom random = new SecureRandom();

    QueryRequests(Node node, EventRequests events, Counts counts, Audience.Tags tags) {
        this.tags = tags;
        this.node = node;
        this.events = events;
        this.counts = counts;
    }

    ApiResponse query(ApiRequest request) throws ApiException {
        int withinMillis = (int) request.duration(WITHIN).toMillis();
        Audience audience = TagRoutes.audience(request);
        List<Member> known = known(audience);
        int live = node.config().hierarchical() ? counts.count(null).live() : known.size();
        int oneOf = Math.max(1, Math.ceilDiv(live, RESPONDERS_MAX));
        QueryHeader inquiry = new QueryHeader(node.self().address(), random.nextLong(), withinMillis, oneOf);
        List<Member> asked =
                known.stream().filter(member -> inquiry.selects(member.id())).toList();
        // members of other groups are unknown here, so the number of responses may be too
        Integer expected = !node.config().hierarchical()
                ? Integer.valueOf(asked.size())
                : audience.equals(Audience.ALL) && oneOf == 1 ? Integer.valueOf(live) : null;
        try (OpenQueries.ResponseCollector gathering = gather(inquiry, expected)) {
            events.send(request, audience, inquiry);
            return ApiResponse.json(200, document(EventRequests.name(request), expected, gathering.await(node, asked)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(Problem.of(ProblemKind.NOT_RUNNING, "the server is stopping"));
        }
    }

    private OpenQueries.ResponseCollector gather(QueryHeader inquiry, @Nullable Integer asked) throws ApiException {
        try {
            return node.queries().collect(inquiry, asked == null ? Integer.MAX_VALUE : asked);
        } catch (IllegalStateException e) {
            throw new ApiException(Problem.of(ProblemKind.EVENTS, String.valueOf(e.getMessage())));
        }
    }

    /** Returns the live members of this agent's group that match the audience. */
    private List<Member> known(Audience audience) {
        List<Member> known = new ArrayList<>();
        node.view().roster().forEach(member -> {
            if (member.status().live() && audience.includes(member, tags)) {
                known.add(member);
            }
        });
        return known;
    }

    private QueryDocument document(String name, @Nullable Integer asked, List<MemberResponse> answers) {
        List<ReplyDocument> replies = answers.stream()
                .map(this::reply)
                .sorted(Comparator.comparing((ReplyDocument reply) -> String.valueOf(reply.agent()))
                        .thenComparing(ReplyDocument::id))
                .toList();
        return new QueryDocument(name, asked, replies.size(), replies);
    }

    private ReplyDocument reply(MemberResponse answer) {
        Member member = node.view().roster().find(answer.from());
        byte[] bytes = answer.text().toArray();
        String text = Encodings.utf8OrNull(bytes);
        return new ReplyDocument(
                member == null ? null : member.name(),
                Encodings.hex(answer.from()),
                text,
                text == null ? Encodings.base64(bytes) : null,
                answer.afterNanos() / 1_000_000);
    }
}
