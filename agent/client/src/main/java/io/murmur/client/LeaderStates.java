package io.murmur.client;

import org.jspecify.annotations.Nullable;

/**
 * Decodes the event stream of a leader watch. An unreachable agent may have lost its lease, so a disconnect is reported
 * as a loss of leadership.
 */
final class LeaderStates implements WatchDecoder<GroupLeader> {
    private final AgentRequests requests;
    private @Nullable GroupLeader last;

    LeaderStates(AgentRequests requests) {
        this.requests = requests;
    }

    @Override
    public String path() {
        return "/v1/leader/watch";
    }

    @Override
    public @Nullable GroupLeader decode(ServerEvent event) {
        return event.name().equals("leader") ? ifChanged(GroupLeader.of(requests.document(event))) : null;
    }

    @Override
    public @Nullable GroupLeader onDisconnect() {
        return last == null ? null : ifChanged(last.unknown());
    }

    /** Returns null for an unchanged state, which the agent resends after a reconnect. */
    private @Nullable GroupLeader ifChanged(GroupLeader now) {
        if (now.withoutLease().equals(last)) {
            return null;
        }
        last = now.withoutLease();
        return now;
    }
}
