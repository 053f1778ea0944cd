package io.murmur.protocol.identity;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The revocations of the authorities that an agent trusts. Each authority has a table of its own, so that a retired one
 * takes only its own revocations with it, and cannot have displaced its successor's.
 */
public final class TrustedRevocations {
    private final SignatureCheck signatures;
    private final Hasher hasher;
    private final int capacity;

    /** By the authority's key, the current one first. */
    private Map<Bytes, RevocationTable> tables = new LinkedHashMap<>();

    /** Creates empty tables, each for {@code capacity} revocations. The first authority is the current one. */
    public TrustedRevocations(List<Bytes> authorities, SignatureCheck signatures, Hasher hasher, int capacity) {
        this.signatures = signatures;
        this.hasher = hasher;
        this.capacity = capacity;
        trust(authorities);
    }

    /** Changes the trusted authorities, and forgets the revocations of all others. */
    public void trust(List<Bytes> authorities) {
        Map<Bytes, RevocationTable> next = new LinkedHashMap<>();
        for (Bytes key : authorities) {
            RevocationTable known = tables.get(key);
            next.put(key, known == null ? new RevocationTable(key, signatures, hasher, capacity) : known);
        }
        tables = next;
    }

    /** Adds a revocation if a trusted authority signed it and has no wider one. Returns whether it did. */
    public boolean add(Revocation revocation) {
        long id = revocation.id(hasher);
        // without this test, the other tables would verify a known revocation again and again
        if (tables.values().stream().anyMatch(table -> revocation.equals(table.get(id)))) {
            return false;
        }
        for (RevocationTable table : tables.values()) {
            if (table.add(revocation)) {
                return true;
            }
        }
        return false;
    }

    /** Forgets the revocations of the agent with an id. */
    public void remove(long id) {
        tables.values().forEach(table -> table.remove(id));
    }

    /** Returns the widest revocation of the agent with an id, or null. The current authority's wins a tie. */
    public @Nullable Revocation get(long id) {
        Revocation widest = null;
        for (RevocationTable table : tables.values()) {
            Revocation each = table.get(id);
            if (each != null && (widest == null || RevocationTable.isWider(each, widest))) {
                widest = each;
            }
        }
        return widest;
    }

    /** Returns the widest revocation of the agent with a public key, or null. */
    public @Nullable Revocation get(Bytes key) {
        // most swarms have none, and hashing a key costs far more than the lookup
        return tables.values().stream().allMatch(RevocationTable::isEmpty) ? null : get(Revocation.idOf(key, hasher));
    }

    /** Returns whether the current authority has revoked at least as much as a revocation does. */
    public boolean isCarried(Revocation revocation) {
        Revocation own = tables.values().stream()
                .findFirst()
                .map(table -> table.get(revocation.id(hasher)))
                .orElse(null);
        return own != null && !RevocationTable.isWider(revocation, own);
    }

    /** Returns the revocation that the current authority's next one would displace, or null. */
    public @Nullable Revocation nextToDrop() {
        return tables.values().stream()
                .findFirst()
                .map(RevocationTable::nextToDrop)
                .orElse(null);
    }

    /** Returns the widest revocation of each agent, by id. */
    public Map<Long, Revocation> toMap() {
        Map<Long, Revocation> all = new HashMap<>();
        for (RevocationTable table : tables.values()) {
            table.toMap()
                    .forEach((id, each) -> all.merge(
                            id, each, (first, later) -> RevocationTable.isWider(later, first) ? later : first));
        }
        return all;
    }
}
