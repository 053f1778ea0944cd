package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the event stream of a leader watch. An unreachable agent may have lost its lease, so a disconnect is reported
 * as a loss of leadership.
 */
final class LeaderStates<T> implements WatchDecoder<T> {
    private final AgentRequests requests;
    private final String query;
    private final Function<JsonNode, T> parse;
    private final UnaryOperator<T> unknown;
    private final UnaryOperator<T> withoutLease;
    private @Nullable T last;
    private CompletableFuture<?> connection = new CompletableFuture<>();
    private @Nullable LeaseGuard guard;

    private LeaderStates(
            AgentRequests requests,
            String query,
            Function<JsonNode, T> parse,
            UnaryOperator<T> unknown,
            UnaryOperator<T> withoutLease) {
        this.requests = requests;
        this.query = query;
        this.parse = parse;
        this.unknown = unknown;
        this.withoutLease = withoutLease;
    }

    static LeaderStates<GroupLeader> ofGroup(AgentRequests requests) {
        return new LeaderStates<>(requests, "", GroupLeader::of, GroupLeader::unknown, GroupLeader::withoutLease);
    }

    static LeaderStates<SwarmLeader> ofSwarm(AgentRequests requests) {
        return new LeaderStates<>(
                requests, "?level=top", SwarmLeader::of, SwarmLeader::unknown, SwarmLeader::withoutLease);
    }

    @Override
    public String path() {
        return "/v1/leader/watch" + query;
    }

    @Override
    public void attach(CompletableFuture<?> connection) {
        this.connection = connection;
    }

    @Override
    public @Nullable T decode(ServerEvent event) {
        if (!event.name().equals("leader")) {
            return null;
        }
        JsonNode leader = event.data();
        if (guard != null) {
            guard.stop();
        }
        if (leader.path("acts").asBoolean()) {
            guard = new LeaseGuard(requests, "/v1/leader" + query, connection, leader);
            guard.start();
        }
        return ifChanged(parse.apply(leader));
    }

    @Override
    public @Nullable T onDisconnect() {
        return last == null ? null : ifChanged(unknown.apply(last));
    }

    /** Returns null for an unchanged state, which the agent resends after a reconnect. */
    private @Nullable T ifChanged(T now) {
        T state = withoutLease.apply(now);
        if (state.equals(last)) {
            return null;
        }
        last = state;
        return now;
    }
}
