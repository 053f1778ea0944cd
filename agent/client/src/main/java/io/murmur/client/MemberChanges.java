package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/** Decodes the event stream of a member watch. */
final class MemberChanges implements WatchDecoder<MemberChange> {
    private final AgentRequests requests;
    private boolean started;

    MemberChanges(AgentRequests requests) {
        this.requests = requests;
    }

    @Override
    public String path() {
        return "/v1/watch?of=members";
    }

    @Override
    public @Nullable MemberChange decode(ServerEvent event) {
        boolean first = !started;
        started = true;
        if (first || event.name().equals("reset")) {
            return new MemberChange.Reset();
        }
        if (!event.name().equals("change")) {
            return null;
        }
        JsonNode member = requests.document(event).path("member");
        return member.isObject() ? new MemberChange.Update(SwarmMember.of(member)) : null;
    }
}
