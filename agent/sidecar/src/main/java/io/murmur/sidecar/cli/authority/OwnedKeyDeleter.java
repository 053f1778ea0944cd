package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.authority.AuthorityDeletions;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.trust.authority.Authority;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Deletes owned keys in the authority's name. */
public record OwnedKeyDeleter(Client client, Authority authority) {
    /** Deletes the owned keys that a query lists, if their names match, and returns their number. */
    public int delete(String query, Scope scope, Predicate<byte[]> names) {
        int deleted = 0;
        String after = "";
        while (after != null) {
            EntriesDocument page = client.get("/v1/entries?" + query + after, EntriesDocument.class);
            List<Entry> tombstones = new ArrayList<>();
            for (EntryDocument entry : page.entries()) {
                byte[] key = entry.key() != null
                        ? entry.key().getBytes(StandardCharsets.UTF_8)
                        : Base64.getDecoder().decode(entry.keyBase64());
                OwnedName owned = OwnedName.read(key);
                if (owned != null && !owned.isReserved() && names.test(owned.name())) {
                    long millis = Math.max(System.currentTimeMillis(), entry.writtenMillis() + 1);
                    tombstones.add(authority.delete(scope, key, Version.of(millis, 0)));
                }
            }
            publish(tombstones);
            deleted += tombstones.size();
            after = page.next() == null ? null : "&after=" + Client.escaped(page.next());
        }
        return deleted;
    }

    void publish(List<Entry> tombstones) {
        tombstones.stream()
                .map(entry -> HexFormat.of().formatHex(entry.encode()))
                .gather(Gatherers.windowFixed(AuthorityDeletions.BATCH_MAX))
                .forEach(lines -> {
                    var _ = client.post(
                            "/v1/authority/deletions", String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
                });
    }
}
