package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.feature.team.JobDocuments.JobDocument;
import io.murmur.sidecar.feature.team.JobDocuments.JobsDocument;
import io.murmur.sidecar.feature.team.JobDocuments.StoppedDocument;
import io.murmur.sidecar.feature.team.JobDocuments.TeamDocument;
import io.murmur.sidecar.feature.team.JobDocuments.UsageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Team;
import io.murmur.sidecar.trust.access.Tokens;
import io.murmur.telemetry.FeatureSignals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The routes with which operators see and stop jobs. They ask each gateway, so jobs leave nothing in the state. */
record JobRoutes(Node node, GatewayDirectory directory, TeamTokens tokens, OpenCalls calls) {
    static final Comparator<JobDocument> IN_ORDER =
            Comparator.comparing(JobDocument::team).thenComparing(JobDocument::job);

    private static final Parameter TEAM = Parameter.query("team", "Only this team.");
    private static final Parameter LIMIT =
            new Parameter("limit", false, "The most jobs to list.", new Parameter.Range(0, 2_000), "100");
    private static final Parameter PURGE =
            Parameter.flag("purge", "Whether to delete the team's entries, ledger keys and sessions too.");

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PURGE_TIMEOUT = Duration.ofSeconds(15);

    List<Route> routes() {
        return List.of(
                Route.get("/v1/jobs", this::list)
                        .summary("Lists the teams, what each uses, and the jobs that are connected to gateways.")
                        .parameters(TEAM, LIMIT)
                        .responds(JobsDocument.class),
                Route.delete("/v1/jobs/{job}", this::stopJob)
                        .role(AccessRole.ADMIN)
                        .summary("Stops the jobs named `TEAM/JOB`. Code that has read its token can connect again.")
                        .responds(StoppedDocument.class)
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.PARTIAL),
                Route.delete("/v1/teams/{team}", this::stopTeam)
                        .role(AccessRole.ADMIN)
                        .summary("Deletes a team's join tokens, and stops its jobs. Needs an issuer if it has tokens.")
                        .parameters(PURGE)
                        .responds(StoppedDocument.class)
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.NOT_AN_ISSUER, ProblemKind.NOT_SAVED));
    }

    static String team(String name) throws ApiException {
        if (!Team.isName(name)) {
            throw ApiException.badRequest("a team's name has " + Team.NAME_RULE);
        }
        return name;
    }

    /** Returns the names of the agents to ask, by id: those that serve jobs first, and this one, which may have API tokens. */
    private SequencedMap<Long, String> agents() {
        SequencedMap<Long, String> agents = new LinkedHashMap<>();
        directory.serving().forEach(each -> agents.put(each.id(), each.name()));
        // Jobs move away from any further ones within seconds.
        agents.put(node.self().id(), node.self().name());
        return agents;
    }

    private CompletableFuture<OpenCalls.Response> call(long agent, JobService.Request request) {
        try {
            Duration timeout = request.action() == JobService.Action.PURGE ? PURGE_TIMEOUT : TIMEOUT;
            return calls.call(JobService.NAME, Encodings.hex(agent), request.encode(), timeout, FeatureSignals.NONE);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Calls some agents at once, and adds the names of those that fail to {@code missing}. */
    private <T> List<T> ask(Map<Long, String> agents, JobService.Request request, Class<T> type, List<String> missing) {
        Map<Long, CompletableFuture<OpenCalls.Response>> pending = new LinkedHashMap<>();
        agents.keySet().forEach(agent -> pending.put(agent, call(agent, request)));
        List<T> responses = new ArrayList<>();
        pending.forEach((agent, response) -> {
            try {
                responses.add(Json.read(response.join().body().text(), type));
            } catch (CompletionException | JsonException e) {
                missing.add(Objects.requireNonNull(agents.get(agent)));
            }
        });
        return responses;
    }

    private ApiResponse list(ApiRequest request) throws ApiException {
        String given = request.text(TEAM);
        String team = given == null ? "" : team(given);
        int limit = request.number(LIMIT);
        List<String> missing = new ArrayList<>();
        SequencedMap<Long, String> agents = agents();
        List<JobsDocument> parts = ask(
                agents,
                new JobService.Request(JobService.Action.LIST, team, "", limit, List.of()),
                JobsDocument.class,
                missing);
        Map<String, TeamDocument> teams = new TreeMap<>();
        parts.forEach(part -> part.teams().forEach(each -> teams.merge(each.team(), each, JobRoutes::sum)));
        // Usage is the same everywhere, so one agent measures it.
        agents.values().removeAll(missing);
        Map<String, UsageDocument> usage = new HashMap<>();
        if (!teams.isEmpty() && !agents.isEmpty()) {
            ask(
                            Map.ofEntries(agents.firstEntry()),
                            new JobService.Request(JobService.Action.MEASURE, team, "", 0, List.of()),
                            JobsDocument.class,
                            new ArrayList<>())
                    .forEach(part -> part.teams().stream()
                            .filter(each -> each.usage() != null)
                            .forEach(each -> usage.put(each.team(), each.usage())));
        }
        return ApiResponse.ok(new JobsDocument(
                teams.values().stream()
                        .map(each -> new TeamDocument(
                                each.team(),
                                each.tokens(),
                                each.jobs(),
                                each.quota(),
                                each.requests(),
                                each.refusals(),
                                usage.get(each.team())))
                        .filter(each -> !team.isEmpty() || isInUse(each))
                        .toList(),
                parts.stream()
                        .flatMap(part -> part.jobs().stream())
                        .sorted(IN_ORDER)
                        .limit(limit)
                        .toList(),
                directory.serving().stream()
                        .map(GatewayDirectory.Listing::name)
                        .filter(name -> !missing.contains(name))
                        .sorted()
                        .toList(),
                missing));
    }

    /** A team that was stopped and purged is not listed once its tombstones have aged. */
    private static boolean isInUse(TeamDocument team) {
        UsageDocument usage = team.usage();
        return team.tokens() + team.jobs() > 0
                || usage == null
                || usage.bytes() + Objects.requireNonNullElse(usage.ledgerBytes(), 0L) > 0;
    }

    private static TeamDocument sum(TeamDocument one, TeamDocument other) {
        return new TeamDocument(
                one.team(),
                Math.max(one.tokens(), other.tokens()),
                one.jobs() + other.jobs(),
                one.quota(),
                one.requests() + other.requests(),
                one.refusals() + other.refusals(),
                null);
    }

    private ApiResponse stopJob(ApiRequest request) throws ApiException {
        String name = request.keyText();
        String job = name.substring(name.indexOf('/') + 1);
        if (name.equals(job) || !Tokens.isValidName(job)) {
            throw ApiException.badRequest("name a job as TEAM/JOB, or a whole team with --team");
        }
        List<String> missing = new ArrayList<>();
        int jobs = stop(team(Team.ofJob(name)), job, List.of(), missing);
        if (jobs == 0) {
            throw missing.isEmpty()
                    ? new ApiException(Problem.notFound("no gateway has a job " + name))
                    : new ApiException(
                            ProblemKind.PARTIAL,
                            "the job may be at a gateway that did not respond: " + String.join(", ", missing));
        }
        return ApiResponse.ok(new StoppedDocument(0, jobs, 0, false, missing));
    }

    private int stop(String team, String job, List<Long> deleted, List<String> missing) {
        return ask(
                        agents(),
                        new JobService.Request(JobService.Action.STOP, team, job, 0, deleted),
                        StoppedDocument.class,
                        missing)
                .stream()
                .mapToInt(StoppedDocument::jobs)
                .sum();
    }

    private ApiResponse stopTeam(ApiRequest request) throws ApiException {
        String team = team(request.keyText());
        boolean purges = request.choice(PURGE).equals("true");
        List<TeamTokens.Token> known = (tokens.isIssuer() ? tokens.atIssuer() : tokens.refresh())
                .values().stream()
                        .filter(token -> token.grant().team().equals(team))
                        .toList();
        // The names of what never was a team belong to members.
        if (known.isEmpty() && (!purges || !hasMadeRequests(team))) {
            throw new ApiException(Problem.notFound("no join token belongs to the team " + team
                    + (purges
                            ? "; if it has left data, first run `murmur invite --team " + team + " --force`"
                            : "; API tokens are removed from their file")));
        }
        List<Long> deleted = tokens.isIssuer()
                        || known.stream().anyMatch(token -> token.end().isEmpty())
                ? tokens.delete(team)
                : List.of();
        if (known.stream().anyMatch(token -> token.end().isEmpty() && !deleted.contains(token.id()))) {
            throw new ApiException(
                    ProblemKind.NOT_AN_ISSUER,
                    "some of the team's tokens are unknown to this issuer; retry, or run this where they were made");
        }
        List<String> missing = new ArrayList<>();
        int jobs = stop(team, "", deleted, missing);
        int purged = 0;
        boolean more = false;
        // One after another, so that each deletes only what the earlier ones did not have.
        for (Map.Entry<Long, String> agent : purges ? agents().entrySet() : Set.<Map.Entry<Long, String>>of()) {
            if (!missing.contains(agent.getValue()) && !more) {
                for (StoppedDocument part : ask(
                        Map.ofEntries(agent),
                        new JobService.Request(JobService.Action.PURGE, team, "", 0, List.of()),
                        StoppedDocument.class,
                        missing)) {
                    purged += part.purged();
                    more = part.more();
                }
            }
        }
        return ApiResponse.ok(new StoppedDocument(deleted.size(), jobs, purged, more, missing));
    }

    private boolean hasMadeRequests(String team) {
        var request = new JobService.Request(JobService.Action.LIST, team, "", 0, List.of());
        return ask(agents(), request, JobsDocument.class, new ArrayList<>()).stream()
                .anyMatch(part -> !part.teams().isEmpty());
    }
}
