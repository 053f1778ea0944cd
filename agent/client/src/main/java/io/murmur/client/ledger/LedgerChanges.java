package io.murmur.client.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Change;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import io.murmur.client.internal.WatchDecoder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the watch of ledger keys. It lists the keys, and starts at the cursor of the first page. The event
 * {@code reset} has no id and ends the stream, so the watch then starts again.
 */
final class LedgerChanges implements WatchDecoder<Change<LedgerKey>> {
    private final Connection agent;
    private final String prefix;
    private @Nullable Change<LedgerKey> snapshot;

    LedgerChanges(Connection agent, String prefix) {
        this.agent = agent;
        this.prefix = prefix;
    }

    @Override
    public String path() {
        return Request.get("ledger-watch").with("prefix", prefix).target();
    }

    @Override
    public String start() {
        List<JsonNode> pages = agent.pages(Ledger.firstPage(prefix)).toList();
        snapshot = new Change.Snapshot<>(pages.stream()
                .flatMap(page -> Json.stream(page.path("keys")))
                .map(LedgerKey::of)
                .toList());
        return pages.getFirst().path("cursor").asText();
    }

    @Override
    public @Nullable Change<LedgerKey> poll() {
        Change<LedgerKey> undelivered = snapshot;
        snapshot = null;
        return undelivered;
    }

    @Override
    public @Nullable Change<LedgerKey> decode(ServerEvent event) {
        if (!event.name().equals("change")) {
            return null;
        }
        LedgerKey key = LedgerKey.of(event.data());
        return key.version() == 0 ? new Change.Delete<>(key.key()) : new Change.Put<>(key);
    }
}
