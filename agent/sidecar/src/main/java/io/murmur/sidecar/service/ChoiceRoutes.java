package io.murmur.sidecar.service;

import io.murmur.hierarchical.gather.query.BestQuery;
import io.murmur.hierarchical.gather.query.MemberFilter;
import io.murmur.protocol.choice.AgentSelector;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.RankedAgent;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.gather.Covered;
import io.murmur.sidecar.gather.GatherParameters;
import io.murmur.sidecar.gather.GatherRequest;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Parameter.Choice;
import io.murmur.sidecar.http.Parameter.Range;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import io.murmur.sidecar.service.ChoiceDocuments.ChosenAgentsDocument;
import io.murmur.sidecar.service.ChoiceDocuments.ChosenDocument;
import io.murmur.sidecar.service.ChoiceDocuments.ScoreDocument;
import io.murmur.sidecar.transport.Addresses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The route that chooses agents for a task. */
public record ChoiceRoutes(Node node, TagMatcher tags) implements Feature {
    private static final Parameter COUNT = new Parameter(
            "count", false, "The number of agents to choose.", new Range(1, SelectionRequest.COUNT_MAX), "1");
    private static final Parameter BY = Parameter.query(
            "by",
            "The ranking criteria: `load`, `latency` or both, comma-separated and optionally weighted, such as"
                    + " `load:3,latency`. By default all agents rank equally.");
    private static final Parameter SPREAD = new Parameter(
            "spread",
            false,
            "`zone` spreads the chosen agents across zones as widely as possible.",
            new Choice("none", "zone"),
            "none");
    private static final Parameter TASK =
            Parameter.query("task", "The name of the task. It breaks ties between agents, differently for each task.");

    private static final Pattern WEIGHTED = Pattern.compile("(load|latency)(?::(\\d{1,3}))?");

    @Override
    public List<Route> routes() {
        return List.of(Route.get("/v1/choose", this::choose)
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
        Map<Criterion, Integer> weights = weights(request.text(BY));
        String task = request.text(TASK);
        boolean spread = request.choice(SPREAD).equals("zone");
        SelectionRequest wish = new SelectionRequest(request.number(COUNT), weights, spread, task == null ? "" : task);
        BestQuery query =
                new BestQuery(MemberFilter.live(TagRoutes.audience(request).zone(), TagRoutes.where(request)), wish);
        GatherRequest gather = GatherRequest.of(request);
        View view = node.view();
        Covered<BestQuery.Best> best =
                gather.group() || !node.config().hierarchical() ? ofRoster(view, query) : gather.run(node, query);
        List<ChosenDocument> chosen = best.answer().agents().stream()
                .map(agent -> document(agent, wish))
                .toList();
        String root = view.state().root(new Hasher()).hex();
        return ApiResponse.json(
                200, new ChosenAgentsDocument(chosen, best.answer().candidates(), root, best.coverage()));
    }

    /** Chooses without the event loop, which a large flat swarm would hold up. */
    private Covered<BestQuery.Best> ofRoster(View view, BestQuery query) {
        MemberFilter filter = query.filter();
        List<Member> members = TagMatcher.members(view.roster(), filter.zone(), filter.where(), tags.services()::tags);
        return new Covered<>(
                new BestQuery.Best(
                        AgentSelector.of(members, tags.services()::condition, query.request()), members.size()),
                CoverageDocument.ofRoster(view.roster().live(), node.config().hierarchical()));
    }

    private static ChosenDocument document(RankedAgent agent, SelectionRequest wish) {
        Member member = agent.member();
        List<ScoreDocument> why = new ArrayList<>();
        agent.scores(wish)
                .forEach((criterion, score) ->
                        why.add(new ScoreDocument(criterion.name().toLowerCase(Locale.ROOT), fraction(score))));
        return new ChosenDocument(
                Encodings.hex(member.id()),
                member.name(),
                member.zone().label(),
                Addresses.text(member.address()),
                fraction(agent.score()),
                why);
    }

    private static double fraction(int score) {
        return (double) score / Criterion.BEST;
    }

    private static Map<Criterion, Integer> weights(@Nullable String by) throws ApiException {
        Map<Criterion, Integer> weights = new EnumMap<>(Criterion.class);
        for (String part : by == null ? List.<String>of() : Arrays.asList(by.split(",", -1))) {
            Matcher weighted = WEIGHTED.matcher(part.strip());
            int weight = !weighted.matches() ? 0 : weighted.group(2) == null ? 1 : Integer.parseInt(weighted.group(2));
            if (weight < 1
                    || weight > SelectionRequest.WEIGHT_MAX
                    || weights.put(Criterion.valueOf(weighted.group(1).toUpperCase(Locale.ROOT)), weight) != null) {
                throw new ApiException(
                        Problem.badRequest("by must be load, latency or both, each once, with weights from 1 to "
                                + SelectionRequest.WEIGHT_MAX + " such as load:3,latency"));
            }
        }
        return weights;
    }
}
