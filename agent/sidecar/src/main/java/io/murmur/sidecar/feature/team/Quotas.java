package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Paces;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.Team;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Holds each team to its limits. Thread-safe. */
final class Quotas {
    private final TeamTokens tokens;
    private final GatewayDirectory gateways;
    private final Usage usage;
    private final Paces paces;

    /** Only operators create teams. */
    private final Map<Key, Allowance> allowances = new ConcurrentHashMap<>();

    /** The quotas that API tokens have stated. */
    private final Map<String, Long> stated = new ConcurrentHashMap<>();

    /** With the quota, so that a change of it applies at once. */
    private record Key(String team, Resource resource, long quota) {}

    Quotas(TeamTokens tokens, GatewayDirectory gateways, Usage usage, Paces paces) {
        this.tokens = tokens;
        this.gateways = gateways;
        this.usage = usage;
        this.paces = paces;
    }

    long quota(String team) {
        return tokens.quotas().getOrDefault(team, stated.getOrDefault(team, Team.QUOTA_DEFAULT));
    }

    private Allowance allowance(String team, Resource resource) {
        return allowances.computeIfAbsent(
                new Key(team, resource, quota(team)),
                key -> new Allowance(
                        () -> usage.measure(team, resource, key.quota),
                        () -> Math.max(1, gateways.serving().size())));
    }

    /** Runs a request that takes up to these amounts, or refuses it, unless a closer look finds that it takes nothing. */
    ApiResponse within(
            Caller caller,
            Map<Resource, Long> amounts,
            SharedRun.Task<Boolean> takesNothing,
            SharedRun.Task<ApiResponse> request)
            throws ApiException {
        if (caller.quota() > 0) {
            stated.put(caller.team(), caller.quota());
        }
        Map<Allowance, Long> taken = new HashMap<>();
        try {
            for (Map.Entry<Resource, Long> amount : amounts.entrySet()) {
                Allowance allowance = allowance(caller.team(), amount.getKey());
                Allowance.Use use = allowance.take(amount.getValue());
                if (use == null) {
                    taken.put(allowance, amount.getValue());
                } else if (!takesNothing.run()) {
                    throw paces.of(caller.team())
                            .refuse(ProblemKind.QUOTA, amount.getKey().describe(use, amount.getValue()));
                }
            }
            return request.run();
        } finally {
            taken.forEach(Allowance::settle);
        }
    }

    /** Returns whether a request of a team that takes something is still running. */
    boolean isTaking(String team) {
        return allowances.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().team.equals(team) && each.getValue().isInUse());
    }

    long used(String team, Resource resource, Duration age) throws ApiException {
        return allowance(team, resource).recent(age).used();
    }
}
