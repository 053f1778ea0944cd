package io.murmur.protocol.expiry;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The expiries that an agent knows of. Readers consult it to hide expired entries. Immutable and thread-safe; agents
 * without expiring keys share {@link #NONE}.
 */
public final class ExpiryIndex {
    /** The empty index. */
    public static final ExpiryIndex NONE = new ExpiryIndex(Trie.empty());

    private final Trie<KeyExpiry> expiries;

    private ExpiryIndex(Trie<KeyExpiry> expiries) {
        this.expiries = expiries;
    }

    /** Returns whether an entry has expired. It is still stored, but must not be shown to readers. */
    public boolean isExpired(Entry entry) {
        KeyExpiry expiry = of(entry);
        return expiry != null && expiry.isExpired();
    }

    /** Returns an entry's expiry time in Unix milliseconds, or 0 if it has no TTL. */
    public long expiryMillis(Entry entry) {
        KeyExpiry expiry = of(entry);
        return expiry == null ? 0 : expiry.expiryMillis();
    }

    /** Returns whether an entry is visible only while its owner is a live member. */
    public boolean expiresWithOwner(Entry entry) {
        KeyExpiry expiry = of(entry);
        return expiry != null && expiry.withOwner();
    }

    /** Returns whether an entry ends with an application. */
    public boolean endsWithApplication(Entry entry) {
        KeyExpiry expiry = of(entry);
        return expiry != null && expiry.withApplication();
    }

    /** Returns the trie positions of an agent's keys that end with an application. Visits all expiries. */
    public Set<Hash> ofApplications(long owner) {
        Set<Hash> positions = new HashSet<>();
        expiries.forEach(expiry -> {
            if (expiry.withApplication() && expiry.owner() == owner) {
                positions.add(expiry.position());
            }
        });
        return positions;
    }

    /** Returns the record that makes an entry expire, or null. */
    public @Nullable Entry recordOf(Entry entry) {
        KeyExpiry expiry = of(entry);
        return expiry == null ? null : expiry.recordEntry();
    }

    public int size() {
        return expiries.size();
    }

    private @Nullable KeyExpiry of(Entry entry) {
        KeyExpiry expiry = expiries.size() == 0 ? null : at(KeyExpiry.key(entry.key(), entry.owner()));
        return expiry == null ? null : expiry.applyingTo(entry);
    }

    @Nullable
    KeyExpiry at(Hash key) {
        return expiries.get(key);
    }

    ExpiryIndex with(KeyExpiry expiry) {
        return new ExpiryIndex(expiries.put(expiry));
    }

    ExpiryIndex without(Hash key) {
        return expiries.size() == 0 ? this : new ExpiryIndex(expiries.update(List.of(), List.of(key)));
    }
}
