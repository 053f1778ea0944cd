package io.murmur.protocol.event;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the events addressed to an agent from the entries that it applies. A running agent applies each entry once,
 * but may receive old entries after it starts, so events older than the start are skipped.
 *
 * @param sinceMillis the agent's start time by its wall clock
 */
public record EventInbox(Member self, long sinceMillis, Audience.Tags tags) {
    /** Returns the event in an entry, or null if there is none for this agent. */
    public @Nullable SwarmEvent read(Entry applied) {
        if (!EventRing.isEvent(applied) || Version.millis(applied.version()) < sinceMillis) {
            return null;
        }
        SwarmEvent event = SwarmEvent.decode(applied.value());
        return event != null && event.audience().includes(self, tags) ? event : null;
    }
}
