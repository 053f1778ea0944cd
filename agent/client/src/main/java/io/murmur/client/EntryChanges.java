package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/** Decodes the event stream of an entry watch. */
final class EntryChanges implements WatchDecoder<EntryChange> {
    private final AgentRequests requests;
    private final String path;
    private final boolean owned;
    private boolean started;

    /** @param owned true to watch keys with restricted writers, false for keys that any agent may write */
    EntryChanges(AgentRequests requests, String path, boolean owned) {
        this.requests = requests;
        this.path = path;
        this.owned = owned;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public @Nullable EntryChange decode(ServerEvent event) {
        boolean first = !started;
        started = true;
        if (first || event.name().equals("reset")) {
            return new EntryChange.Reset();
        }
        return event.name().equals("change") ? change(requests.document(event)) : null;
    }

    private @Nullable EntryChange change(JsonNode document) {
        JsonNode entry = document.path("entry");
        String key = SwarmEntry.key(entry, owned);
        if (key == null) {
            return null;
        }
        return switch (document.path("change").asText()) {
            case "put" -> new EntryChange.Put(SwarmEntry.of(key, entry, null));
            case "delete" -> new EntryChange.Delete(key, entry.path("version").asText());
            default -> null;
        };
    }
}
