package io.murmur.sidecar.api.http;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** The {@link Pace} of each team that has used this agent, at any of its listeners. Thread-safe. */
public final class Paces {
    private final IntSupplier perSecond;

    /** Only operators create teams. */
    private final Map<String, Pace> byTeam = new ConcurrentHashMap<>();

    private final Map<String, Pace> connections = new ConcurrentHashMap<>();

    private final Map<String, Pace> renewals = new ConcurrentHashMap<>();

    public Paces(IntSupplier perSecond) {
        this.perSecond = perSecond;
    }

    public Pace of(String team) {
        return byTeam.computeIfAbsent(team, _ -> new Pace(team, perSecond));
    }

    /** Paces new connections apart, since those of jobs that fail over must not get their locks' renewals refused. */
    public Pace ofConnections(String team) {
        return connections.computeIfAbsent(team, _ -> new Pace(team, perSecond));
    }

    /** Paces the renewals of sessions apart, so that a team's other requests cost it no lock. */
    public Pace ofRenewals(String team) {
        return renewals.computeIfAbsent(team, _ -> new Pace(team, perSecond));
    }

    Pace of(String team, String method, String path) {
        return method.equals("PUT") && path.startsWith("/v1/sessions/") ? ofRenewals(team) : of(team);
    }

    public Set<String> teams() {
        return Set.copyOf(byTeam.keySet());
    }
}
