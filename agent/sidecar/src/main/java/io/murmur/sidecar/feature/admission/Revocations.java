package io.murmur.sidecar.feature.admission;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.TrustedRevocations;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.OwnPassport;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The revocations that this agent has received. They are saved apart from the entries that carry them, because the
 * publisher of an entry can delete it. Thread-safe.
 *
 * <p>No entry undoes a saved revocation, so even a partition that outlasts the horizon revives no revoked member.
 */
public final class Revocations {
    /** How long the revocation of an ephemeral member lasts. No other is as short, and only these are dropped at their end. */
    public static final Duration EPHEMERAL = Credential.EPHEMERAL_LIFETIME.plus(Authority.CLOCK_SKEW);

    /** No authority's voting records have this prefix. */
    private static final String RECORD = "authority/revoked/";

    private final RecordStore store;
    private final Runnable onAdded;
    private final Hasher hasher = new Hasher();
    private final TrustedRevocations table;

    /**
     * By agent id, the saved revocations of authorities that are no longer trusted. They revoke nothing.
     *
     * <p>They are kept so that a later authority can sign them.
     */
    private final Map<Long, Revocation> retired = new HashMap<>();

    /** The ids of the ephemeral members in the table. */
    private final Set<Long> ending = new HashSet<>();

    private long tickMillis;

    /** Loads the saved revocations. {@code onAdded} runs after each new one, on the thread that added it. */
    Revocations(List<Bytes> authorities, RecordStore store, int capacity, Runnable onAdded) {
        this.store = store;
        this.onAdded = onAdded;
        this.table = new TrustedRevocations(authorities, new VoteSignatures(), hasher, capacity);
        store.readAll().forEach((name, bytes) -> {
            Revocation saved = name.startsWith(RECORD) ? Revocation.read(bytes) : null;
            if (saved != null && !table.add(saved)) {
                retired.put(saved.id(hasher), saved);
            } else if (saved != null && isEphemeral(saved)) {
                ending.add(saved.id(hasher));
            }
        });
    }

    /** Changes the trusted authorities. */
    synchronized void trust(List<Bytes> authorities) {
        retired.putAll(table.toMap());
        table.trust(authorities);
        retired.values().forEach(table::add);
        Map<String, Bytes> records = new HashMap<>();
        table.toMap().forEach((id, revocation) -> {
            retired.remove(id, revocation);
            records.put(name(revocation), revocation.encode());
        });
        if (!records.isEmpty()) {
            store.persistAsync(records);
        }
    }

    /**
     * Returns the revocations that the current authority has yet to sign.
     *
     * @param withRetired whether to include those of authorities that are no longer trusted, whose signatures are
     *     unverified
     */
    public synchronized List<Revocation> uncarried(boolean withRetired) {
        return Stream.concat(table.toMap().values().stream(), withRetired ? retired.values().stream() : Stream.empty())
                .filter(revocation -> !table.isCarried(revocation))
                .toList();
    }

    /** Adds a revocation, unless it is forged or covers nothing new. */
    void add(Revocation revocation) {
        if (insert(revocation)) {
            onAdded.run();
        }
    }

    private synchronized boolean insert(Revocation revocation) {
        Revocation first = table.nextToDrop();
        if (hasEnded(revocation) || !table.add(revocation)) {
            return false;
        }
        if (isEphemeral(revocation)) {
            ending.add(revocation.id(hasher));
        }
        if (first != null && table.get(first.id(hasher)) == null) {
            store.persistAsync(Map.of(name(first), Bytes.NONE));
        }
        Revocation widest = Objects.requireNonNull(table.get(revocation.id(hasher)));
        store.persistAsync(Map.of(name(widest), widest.encode()));
        return true;
    }

    private static boolean isEphemeral(Revocation revocation) {
        return revocation.untilMillis() - revocation.atMillis() == EPHEMERAL.toMillis();
    }

    private boolean hasEnded(Revocation revocation) {
        return isEphemeral(revocation) && tickMillis >= revocation.untilMillis();
    }

    /** Drops the revocations of ephemeral members whose passports have expired. */
    synchronized void dropEnded(long nowMillis) {
        tickMillis = nowMillis;
        ending.removeIf(id -> {
            Revocation known = table.get(id);
            if (known != null && hasEnded(known)) {
                table.remove(id);
                store.persistAsync(Map.of(name(known), Bytes.NONE));
            }
            return table.get(id) == null;
        });
    }

    private String name(Revocation revocation) {
        return RECORD + Encodings.hex(revocation.id(hasher));
    }

    /** Returns the revocation of an agent, or null. The agent may have a later passport, which it does not cover. */
    public synchronized @Nullable Revocation get(long id) {
        return table.get(id);
    }

    /** Returns whether a passport is revoked. */
    public boolean covers(Credential credential) {
        return covering(credential) != null;
    }

    /** Returns a revocation that {@link #covers} a passport, or null. */
    synchronized @Nullable Revocation covering(Credential credential) {
        return credential.revocation(table::get);
    }

    /** Returns all revocations, by agent id. */
    public synchronized Map<Long, Revocation> all() {
        return table.toMap();
    }

    /** Returns whether another revocation would displace one whose passport may still be admitted. */
    synchronized boolean isFull(long nowMillis) {
        Revocation first = table.nextToDrop();
        return first != null && first.untilMillis() > nowMillis - OwnPassport.GRACE.toMillis();
    }
}
