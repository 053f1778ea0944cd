package io.murmur.client.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Value;
import io.murmur.client.internal.Json;

/**
 * A key of the ledger.
 *
 * @param key the key
 * @param version increases with every write of the key; 0 if the key is missing
 * @param value empty if the key is missing, or if a transaction's step did not read it
 */
public record LedgerKey(String key, long version, Value value) {
    static LedgerKey of(JsonNode document) {
        return new LedgerKey(
                document.path("key").asText(), document.path("version").asLong(), Json.value(document, "value"));
    }

    /** Decodes the value as UTF-8. */
    public String text() {
        return value.text();
    }
}
