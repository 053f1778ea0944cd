package io.murmur.voting.chain;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The records of one authority within a store. An authority that is trusted together with another one inherits its
 * records. Under any other new authority an agent starts without voters or results. Nothing is deleted, so an agent that
 * was given the wrong key by mistake gets its votes back with the right one.
 *
 * <p>The records of an agent's first authority have no prefix, as in release 0.2.
 */
public final class AuthorityStore implements RecordStore {

    private static final String OF_AUTHORITY = "authority/";

    /** Followed by an authority's key. The record holds the prefix of the records that the authority shares. */
    private static final String SHARED = OF_AUTHORITY + "shares/";

    private static final int PREFIX_BYTES_MAX = 128;

    private final RecordStore store;
    private String prefix = "";

    public AuthorityStore(RecordStore store) {
        this.store = store;
    }

    /** Selects and returns the records of the trusted authorities. */
    public Map<String, Bytes> open(List<Bytes> authorities, SignatureCheck signatures, Hasher hasher) {
        Map<String, Bytes> all = store.readAll();
        SignedEpoch first = Epochs.first(all, hasher);
        boolean isFree = first == null
                && all.entrySet().stream()
                        .noneMatch(each -> each.getKey().startsWith(SHARED)
                                && each.getValue().equals(encode("")));
        prefix = authorities.stream()
                .flatMap(key -> Stream.ofNullable(all.get(SHARED + hex(key)))
                        .map(shared -> new RecordReader(shared).text(PREFIX_BYTES_MAX)))
                .findFirst()
                .orElseGet(() -> isFree
                                || (first != null
                                        && authorities.stream()
                                                .anyMatch(key -> first.isSignedBy(key, signatures, hasher)))
                        ? ""
                        : ownPrefix(authorities, all.keySet()));
        share(authorities);
        return select(all);
    }

    private static String ownPrefix(List<Bytes> authorities, Set<String> names) {
        List<String> prefixes =
                authorities.stream().map(key -> OF_AUTHORITY + hex(key) + "/").toList();
        return prefixes.stream()
                .filter(own -> names.stream().anyMatch(name -> name.startsWith(own)))
                .findFirst()
                .orElse(prefixes.getFirst());
    }

    /** Lets each of these authorities find the open records, also when it is the only one left. */
    public void share(List<Bytes> authorities) {
        if (authorities.size() > 1) {
            Map<String, Bytes> shared = new TreeMap<>();
            authorities.forEach(key -> shared.put(SHARED + hex(key), encode(prefix)));
            store.persistAsync(shared);
        }
    }

    private static Bytes encode(String prefix) {
        return new RecordWriter().text(prefix).toBytes();
    }

    private static String hex(Bytes key) {
        return HexFormat.of().formatHex(key.toArray());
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
