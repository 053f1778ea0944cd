package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.Preference;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Parameter.Choice;
import io.murmur.sidecar.api.http.Parameter.Range;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenAgentsDocument;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenDocument;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ScoreDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.ArrayList;
import java.util.List;

/** The route that chooses agents for a task. */
public record ChoiceRoutes(Node node, TagMatcher tags) implements Feature {
    private static final Parameter COUNT = new Parameter(
            "count", false, "The number of agents to choose.", new Range(1, SelectionRequest.COUNT_MAX), "1");
    private static final Parameter BY = Parameter.query(
            "by",
            "Up to eight comma-separated criteria, such as `load:3,disk,queue:2:low`: `load`, `latency`, or the name of a"
                    + " reported number. Each may have a weight. A reported number may end with `:high` (the default), `:low` or"
                    + " `:WORST..BEST`. By default all agents rank equally.");
    private static final Parameter SPREAD = new Parameter(
            "spread",
            false,
            "`zone` spreads the chosen agents across zones as widely as possible.",
            new Choice("none", "zone"),
            "none");
    private static final Parameter TASK =
            Parameter.query("task", "The name of the task. It breaks ties between agents, differently for each task.");

    @Override
    public List<Route> routes() {
        return List.of(Route.get("/v1/choose", this::choose)
                .readsState()
                .summary(
                        "Chooses agents of the swarm for a task. All agents that see the same members and facts make the same choice.")
                .parameters(
                        COUNT,
                        BY,
                        SPREAD,
                        TASK,
                        TagRoutes.ZONE,
                        TagRoutes.WHERE,
                        GatherParameters.GROUP,
                        GatherParameters.WITHIN)
                .responds(ChosenAgentsDocument.class)
                .problems(ProblemKind.NOT_RUNNING));
    }

    private ApiResponse choose(ApiRequest request) throws ApiException {
        BestQuery query = new BestQuery(
                MemberFilter.live(TagRoutes.audience(request).zone(), TagRoutes.where(request)), selection(request));
        GatherRequest gather = GatherRequest.of(request);
        View view = node.view();
        BestQuery survey = query.survey();
        if (survey == null) {
            boolean local = query.request().preferences().isEmpty()
                    && (gather.group() || !node.config().hierarchical());
            return respond(query.request(), local ? ofRoster(view, query) : gather.run(node, query), view);
        }
        GatherRequest half = new GatherRequest(gather.group(), gather.within().dividedBy(2));
        Covered<BestQuery.Best> ranges = half.run(node, survey);
        BestQuery fitted = query.fittedTo(ranges.answer());
        Covered<BestQuery.Best> best = half.run(node, fitted);
        // Ranges from a part of the swarm may rank the whole differently.
        CoverageDocument coverage =
                best.coverage().partial() || !ranges.coverage().partial() ? best.coverage() : ranges.coverage();
        return respond(fitted.request(), new Covered<>(best.answer(), coverage), view);
    }

    private static SelectionRequest selection(ApiRequest request) throws ApiException {
        String task = request.text(TASK);
        boolean spread = request.choice(SPREAD).equals("zone");
        try {
            return Criteria.parse(request.text(BY)).request(request.number(COUNT), spread, task == null ? "" : task);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("by is invalid: " + e.getMessage());
        }
    }

    private static ApiResponse respond(SelectionRequest wish, Covered<BestQuery.Best> best, View view)
            throws ApiException {
        BestQuery.Best answer = best.answer();
        for (int i = 0; i < answer.stats().size(); i++) {
            // probably a misspelt name, which must not turn into a random choice
            if (answer.stats().get(i).count() == 0
                    && answer.candidates() > 0
                    && !best.coverage().partial()) {
                throw ApiException.badRequest("no candidate reports a number named '"
                        + wish.preferences().get(i).name() + "'; " + Criteria.SYNTAX);
            }
        }
        List<ChosenDocument> chosen =
                answer.agents().stream().map(agent -> document(agent, wish)).toList();
        String root = view.state().root(new Hasher()).hex();
        return ApiResponse.ok(new ChosenAgentsDocument(chosen, answer.candidates(), root, best.coverage()));
    }

    /** Chooses without the event loop, which a large flat swarm would hold up. */
    private Covered<BestQuery.Best> ofRoster(View view, BestQuery query) {
        MemberFilter filter = query.filter();
        List<Member> members = TagMatcher.members(view.roster(), filter.zone(), filter.where(), tags.services()::tags);
        return new Covered<>(
                new BestQuery.Best(
                        AgentSelector.of(members, tags.services()::condition, query.request()), members.size()),
                CoverageDocument.ofRoster(view.roster().live(), node));
    }

    private static ChosenDocument document(RankedAgent agent, SelectionRequest wish) {
        Member member = agent.member();
        List<ScoreDocument> why = new ArrayList<>();
        agent.scores(wish)
                .forEach((criterion, score) ->
                        why.add(new ScoreDocument(Encodings.lower(criterion), fraction(score), null)));
        for (Preference preference : wish.preferences()) {
            Long number = agent.numbers().get(preference.name());
            why.add(new ScoreDocument(
                    preference.name(),
                    fraction(preference.score(number)),
                    number == null ? null : Reading.decimal(number)));
        }
        return new ChosenDocument(
                Encodings.hex(member.id()),
                member.name(),
                member.zone().label(),
                Addresses.text(member.address()),
                fraction(agent.score()),
                why);
    }

    private static double fraction(double score) {
        return score / Criterion.BEST;
    }
}
