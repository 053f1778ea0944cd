package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.BegunEpoch;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The epochs of a swarm, one after another. The authority signs those in which it names voters. The first begins when an agent
 * learns of it. A later one begins behind the block that names it, so that at no time two sets of voters decide.
 */
public final class Epochs {
    /** The most that the authority may have signed for later. */
    private static final int WAITING_MAX = 1_024;

    private static final String EPOCH = "epoch/";
    private static final String BEGUN = "begun/";
    private static final int CERTIFICATE_BYTES_MAX = 0xFFFF;

    /** Those that the authority signed, or that have begun. */
    private final Map<Hash, SignedEpoch> known = new LinkedHashMap<>();

    private final TreeMap<Integer, BegunEpoch> begun = new TreeMap<>();

    /** Goes on where the agent was before a restart. */
    public void recall(Map<String, Bytes> kept, Hasher hasher) {
        kept.forEach((name, bytes) -> {
            SignedEpoch founding = name.startsWith(EPOCH) ? SignedEpoch.read(bytes, hasher) : null;
            if (founding != null) {
                known.put(founding.epoch().hash(), founding);
            }
        });
        kept.forEach((name, bytes) -> {
            if (name.startsWith(BEGUN)) {
                RecordReader from = new RecordReader(bytes);
                SignedEpoch founding = known.get(from.hash());
                Bytes certificate = from.sized(CERTIFICATE_BYTES_MAX);
                if (founding != null && from.isWhole()) {
                    begun.put(
                            founding.epoch().number(), new BegunEpoch(founding, Certificate.read(certificate, hasher)));
                }
            }
        });
    }

    /** Returns the earliest signed epoch among stored records, or null. Its signature says which authority the records belong to. */
    static @Nullable SignedEpoch first(Map<String, Bytes> kept, Hasher hasher) {
        return kept.entrySet().stream()
                .filter(each -> each.getKey().startsWith(EPOCH))
                .map(each -> SignedEpoch.read(each.getValue(), hasher))
                .filter(Objects::nonNull)
                .filter(SignedEpoch::isSigned)
                .min(Comparator.comparingInt(each -> each.epoch().number()))
                .orElse(null);
    }

    /** Returns the certificate of the block that ended an epoch; null if the next one has not begun. */
    @Nullable
    public Certificate lastOf(int number) {
        Map.Entry<Integer, BegunEpoch> next = begun.higherEntry(number);
        return next == null ? null : next.getValue().namedBy();
    }

    /** Returns the epoch that the agent is in, or null. */
    @Nullable
    public SignedEpoch current() {
        return begun.isEmpty() ? null : begun.lastEntry().getValue().founding();
    }

    /** Returns the epoch with this hash if the agent has heard of it, or null. */
    @Nullable
    public SignedEpoch get(Hash hash) {
        return known.get(hash);
    }

    /**
     * Takes an epoch that the authority signed, or that a block names.
     *
     * @return what to keep of it on disk; nothing if the agent knew it
     */
    public Map<String, Bytes> learn(SignedEpoch founding) {
        Epoch epoch = founding.epoch();
        SignedEpoch before = known.get(epoch.hash());
        if (before == null ? known.size() - begun.size() >= WAITING_MAX : before.isSigned() || !founding.isSigned()) {
            return Collections.emptyMap();
        }
        known.put(epoch.hash(), founding);
        begun.computeIfPresent(
                epoch.number(),
                (_, each) -> each.founding().equals(before) ? new BegunEpoch(founding, each.namedBy()) : each);
        return Collections.singletonMap(EPOCH + epoch.hash().hex(), founding.encode());
    }

    /**
     * Begins an epoch that the agent has learnt.
     *
     * @param namedBy the certificate of the block that names it, or null
     * @return what to keep of it on disk
     */
    public Map<String, Bytes> begin(SignedEpoch founding, @Nullable Certificate namedBy) {
        Epoch epoch = founding.epoch();
        begun.put(epoch.number(), new BegunEpoch(founding, namedBy));
        Bytes certificate = namedBy == null ? Bytes.NONE : namedBy.encode();
        return Collections.singletonMap(
                BEGUN + epoch.number(),
                new RecordWriter().hash(epoch.hash()).sized(certificate).toBytes());
    }

    /**
     * Returns the voters that the authority wants in the place of the present ones, or null. Of several the ones that it named last
     * count.
     */
    @Nullable
    SignedEpoch next() {
        return known.values().stream()
                .filter(this::replacesPresent)
                .max(Comparator.comparingLong((SignedEpoch each) -> each.epoch().millis())
                        .thenComparing(each -> each.epoch().hash()))
                .orElse(null);
    }

    /** Returns whether the authority has signed an epoch that may come next, even if it has signed a later one. */
    boolean mayFollow(Hash hash) {
        SignedEpoch founding = known.get(hash);
        return founding != null && replacesPresent(founding);
    }

    private boolean replacesPresent(SignedEpoch founding) {
        SignedEpoch now = current();
        BegunEpoch named = now == null ? null : begun.get(now.epoch().naming() * Epoch.CHANGES_MAX);
        return named != null && founding.epoch().replaces(named.founding().epoch());
    }

    /** Returns the epoch with this number, if it has begun; else null. */
    @Nullable
    public SignedEpoch of(int number) {
        BegunEpoch found = begun.get(number);
        return found == null ? null : found.founding();
    }

    /** Returns all epochs that have begun, by number. */
    public NavigableMap<Integer, BegunEpoch> begun() {
        return begun;
    }
}
