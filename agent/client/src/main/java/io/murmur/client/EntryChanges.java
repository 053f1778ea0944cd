package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import org.jspecify.annotations.Nullable;

/** Decodes the event stream of an entry watch. */
final class EntryChanges implements WatchDecoder<EntryChange> {
    private final String path;
    private final boolean owned;
    private boolean started;

    /** @param owned true to watch keys with restricted writers, false for keys that any agent may write */
    EntryChanges(String path, boolean owned) {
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
        return event.name().equals("change") ? change(event.data()) : null;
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
