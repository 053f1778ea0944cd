package io.murmur.sidecar.feature.kv;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Scan;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an agent's id, which is all that membership gossip carries, to its full identity. The identity comes from
 * the seal of an entry that the agent wrote or, failing that, from the agent itself.
 */
final class Identities {
    private static final int KNOWN_MAX = 10_000;
    private static final int TIMEOUT_SECONDS = 3;

    private final Node node;
    private final Cache<Long, Writer> known =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).executor(Runnable::run).build();

    Identities(Node node) {
        this.node = node;
    }

    /** Returns the identity for an id, or null if it cannot be resolved. */
    @Nullable
    Writer find(long id) {
        if (id == node.writer().id()) {
            return node.writer();
        }
        Writer found = known.getIfPresent(id);
        if (found == null) {
            Writer written = search(id);
            found = written == null ? request(id) : written;
            if (found != null) {
                known.put(id, found);
            }
        }
        return found;
    }

    private @Nullable Writer search(long id) {
        Hasher hasher = new Hasher();
        return Scan.of(node.view().state().trie())
                .filter(entry -> entry.owner() == id)
                .map(entry -> writer(entry, hasher))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable Writer request(long id) {
        Member member = node.view().roster().find(id);
        if (node.view().tree() == null
                && (member == null || !member.status().live())) { // in a tree it may be elsewhere
            return null;
        }
        return node.writer(id)
                .exceptionally(stopped -> null)
                .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Returns the writer of an entry, or null. Without a seal, only a single-writer key reveals the identity. */
    private static @Nullable Writer writer(Entry entry, Hasher hasher) {
        Writer sealer = OwnerKey.signerOf(entry, hasher);
        if (sealer != null) {
            return sealer;
        }
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return owned != null && owned.writers().size() == 1 ? owned.writers().getFirst() : null;
    }
}
