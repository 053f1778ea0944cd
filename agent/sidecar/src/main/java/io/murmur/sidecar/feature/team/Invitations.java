package io.murmur.sidecar.feature.team;

import io.murmur.config.Capacity;
import io.murmur.config.HostPort;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.enrol.JoinTokenDocuments.JoinTokenDocument;
import io.murmur.sidecar.feature.enrol.TeamGrant;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Team;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the join tokens of teams, within what the swarm can hold. */
record Invitations(
        Node node,
        TeamTokens tokens,
        GatewayDirectory directory,
        @Nullable LedgerPrefixes ledger) {
    private static final Parameter QUOTA = Parameter.query(
            "quota",
            "The bytes that the team may have in gossip, and again in the ledger, such as `8MiB`. It replaces the quota of earlier tokens, which is the default, or else `4MiB`.");
    private static final Parameter CALL =
            Parameter.query("call", "A service outside the team that its jobs may call. May be repeated.");
    private static final Parameter SERVE =
            Parameter.query("serve", "A service outside the team that its jobs may serve and call. May be repeated.");
    private static final Parameter TTL = new Parameter(
            "ttl",
            false,
            "When the token ends, and with it its jobs: `1s` to `365d`, or `never`.",
            Parameter.Text.ANY,
            "never");
    private static final Parameter ADDRESS = Parameter.query(
            "address",
            "Hosts and TCP ports at which jobs reach gateways, with commas between them. By default, the gateways' own.");
    private static final Parameter FORCE =
            Parameter.flag("force", "Whether a new team may have the names that already have its prefixes.");

    Route route() {
        return Route.post("/v1/teams/{team}/tokens", this::create)
                .role(AccessRole.ADMIN)
                .summary("Creates a join token for the jobs of a team, and the team if it is new. Needs an issuer.")
                .parameters(QUOTA, CALL, SERVE, TTL, ADDRESS, FORCE)
                .responds(JoinTokenDocument.class)
                .problems(ProblemKind.NOT_AN_ISSUER, ProblemKind.FULL, ProblemKind.NOT_SAVED, ProblemKind.NAMES_TAKEN)
                .problems(ProblemKind.NO_QUORUM, ProblemKind.CONTENDED, ProblemKind.NOT_RUNNING);
    }

    private ApiResponse create(ApiRequest request) throws ApiException {
        String team = JobRoutes.team(request.keyText());
        List<String> calls = services(request, CALL);
        List<String> serves = services(request, SERVE);
        Optional<TeamGrant> newest = tokens.atIssuer().values().stream()
                .map(TeamTokens.Token::grant)
                .filter(grant -> grant.team().equals(team))
                .max(Comparator.comparingLong(TeamGrant::createdMillis));
        long quota = quota(
                request,
                tokens.quotas().getOrDefault(team, newest.map(TeamGrant::quota).orElse(Team.QUOTA_DEFAULT)));
        requireRoom(team, quota);
        if (newest.isEmpty() && request.choice(FORCE).equals("false")) {
            requireUnused(team);
        }
        long millis = Math.max(
                System.currentTimeMillis(), newest.map(TeamGrant::createdMillis).orElse(0L) + 1);
        List<HostPort> gateways = directory.serving().stream()
                .map(GatewayDirectory.Listing::address)
                .toList();
        return tokens.create(request, new TeamGrant(team, quota, millis, calls, serves), gateways);
    }

    private static List<String> services(ApiRequest request, Parameter parameter) throws ApiException {
        List<String> names = request.all(parameter).stream().distinct().toList();
        if (names.size() > TeamGrant.SERVICES_MAX || !names.stream().allMatch(ServiceIndex::isName)) {
            throw ApiException.badRequest(parameter.name() + " takes up to " + TeamGrant.SERVICES_MAX
                    + " names of services, each of lower-case letters, digits and dashes");
        }
        return names;
    }

    private static long quota(ApiRequest request, long otherwise) throws ApiException {
        String given = request.sent(QUOTA);
        try {
            return given == null ? otherwise : Team.parseQuota(given);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("quota: " + e.getMessage());
        }
    }

    /** A team may spend all of its quota on entries, or on large values. */
    private void requireRoom(String team, long quota) throws ApiException {
        Capacity swarm = Objects.requireNonNullElse(
                node.budget().swarm(), node.budget().heap().surelyHolds());
        long room = Math.min(swarm.entryBytes(), swarm.contentBytes());
        if (ledger != null) {
            room = Math.min(
                    room,
                    node.config().ledger().shardSize().bytes()
                            * node.config().ledger().shards());
        }
        Map<String, Long> quotas = new HashMap<>(tokens.quotas());
        Long before = quotas.remove(team);
        long others = quotas.values().stream().mapToLong(Long::longValue).sum();
        if (quota > room - others && (before == null || quota > before)) {
            throw new ApiException(
                    ProblemKind.FULL,
                    "the swarm holds " + Capacity.size(room) + " for teams, of which others have "
                            + Capacity.size(others) + ", so " + team + " cannot have " + Capacity.size(quota)
                            + "; lower a --quota, or see `murmur capacity`");
        }
    }

    private void requireUnused(String team) throws ApiException {
        String services = FactNames.SERVICE + Team.servicePrefix(team);
        boolean used = Scan.of(node.view().state().trie())
                .filter(entry -> !entry.isTombstone())
                .anyMatch(entry -> Team.of(entry).equals(team)
                        || Objects.requireNonNullElse(FactNames.of(entry), "").startsWith(services));
        if (used || (ledger != null && ledger.isAvailable() && ledger.bytes(Team.prefix(team)) > 0)) {
            throw new ApiException(
                    ProblemKind.NAMES_TAKEN,
                    "names start with " + Team.prefix(team) + " or " + Team.servicePrefix(team)
                            + ", and the team would get them; choose another name, or add --force");
        }
    }
}
