package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import org.jspecify.annotations.Nullable;

/** Decodes the event stream of a member watch. */
final class MemberChanges implements WatchDecoder<MemberChange> {
    private boolean started;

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
        JsonNode member = event.data().path("member");
        return member.isObject() ? new MemberChange.Update(SwarmMember.of(member)) : null;
    }
}
