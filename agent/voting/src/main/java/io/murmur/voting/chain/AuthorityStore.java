package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.epoch.SignatureCheck;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * The records of one authority within a store. Under a new authority an agent starts without voters or results. Nothing
 * is deleted, so an agent that was given the wrong key by mistake gets its votes back with the right one.
 *
 * <p>The records of an agent's first authority have no prefix, as in release 0.2.
 */
public final class AuthorityStore implements DecisionStore {

    private static final String OF_AUTHORITY = "authority/";

    private final DecisionStore store;
    private String prefix = "";

    public AuthorityStore(DecisionStore store) {
        this.store = store;
    }

    /** Selects and returns the records of an authority. */
    public Map<String, Bytes> open(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        Map<String, Bytes> all = store.readAll();
        String own = OF_AUTHORITY + HexFormat.of().formatHex(authority.toArray()) + "/";
        SignedEpoch first = Epochs.first(all, hasher);
        prefix = first == null || first.isSignedBy(authority, signatures, hasher) ? "" : own;
        return select(all);
    }

    @Override
    public Map<String, Bytes> readAll() {
        return select(store.readAll());
    }

    private Map<String, Bytes> select(Map<String, Bytes> all) {
        Map<String, Bytes> selected = new TreeMap<>();
        all.forEach((name, bytes) -> {
            if (prefix.isEmpty() ? !name.startsWith(OF_AUTHORITY) : name.startsWith(prefix)) {
                selected.put(name.substring(prefix.length()), bytes);
            }
        });
        return selected;
    }

    @Override
    public boolean persist(Map<String, Bytes> changes) {
        return store.persist(prefixed(changes));
    }

    @Override
    public void persistAsync(Map<String, Bytes> changes) {
        if (!changes.isEmpty()) {
            store.persistAsync(prefixed(changes));
        }
    }

    private Map<String, Bytes> prefixed(Map<String, Bytes> changes) {
        Map<String, Bytes> named = new TreeMap<>();
        changes.forEach((name, bytes) -> named.put(prefix + name, bytes));
        return named;
    }
}
