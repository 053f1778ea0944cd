package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the event stream of a leader watch. An unreachable agent may have lost its lease, so a disconnect is reported
 * as a loss of leadership.
 */
final class LeaderStates<T> implements WatchDecoder<T> {
    private final String path;
    private final Function<JsonNode, T> parse;
    private final UnaryOperator<T> unknown;
    private final UnaryOperator<T> withoutLease;
    private @Nullable T last;

    private LeaderStates(
            String path, Function<JsonNode, T> parse, UnaryOperator<T> unknown, UnaryOperator<T> withoutLease) {
        this.path = path;
        this.parse = parse;
        this.unknown = unknown;
        this.withoutLease = withoutLease;
    }

    static LeaderStates<GroupLeader> ofGroup() {
        return new LeaderStates<>("/v1/leader/watch", GroupLeader::of, GroupLeader::unknown, GroupLeader::withoutLease);
    }

    static LeaderStates<SwarmLeader> ofSwarm() {
        return new LeaderStates<>(
                "/v1/leader/watch?level=top", SwarmLeader::of, SwarmLeader::unknown, SwarmLeader::withoutLease);
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public @Nullable T decode(ServerEvent event) {
        return event.name().equals("leader") ? ifChanged(parse.apply(event.data())) : null;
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
