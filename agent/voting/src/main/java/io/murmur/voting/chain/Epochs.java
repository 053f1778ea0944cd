package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.StartedEpoch;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sequence of epochs. The authority signs those in which it names voters. The first starts when the agent learns of
 * it. Each later one starts after the block that names it, so two voter sets never decide at the same time.
 */
public final class Epochs {
    /** The maximum number of known epochs that have not started. */
    private static final int WAITING_MAX = 1_024;

    private static final String EPOCH = "epoch/";
    private static final String BEGUN = "begun/";
    private static final int CERTIFICATE_BYTES_MAX = 0xFFFF;

    /** Epochs that the authority signed or that a block names. */
    private final Map<Hash, SignedEpoch> known = new LinkedHashMap<>();

    private final TreeMap<Integer, StartedEpoch> started = new TreeMap<>();

    /** Restores the state persisted before a restart. */
    public void restore(Map<String, Bytes> records, Hasher hasher) {
        records.forEach((name, bytes) -> {
            SignedEpoch signedEpoch = name.startsWith(EPOCH) ? SignedEpoch.read(bytes, hasher) : null;
            if (signedEpoch != null) {
                known.put(signedEpoch.epoch().hash(), signedEpoch);
            }
        });
        records.forEach((name, bytes) -> {
            if (name.startsWith(BEGUN)) {
                RecordReader from = new RecordReader(bytes);
                SignedEpoch signedEpoch = known.get(from.hash());
                Bytes certificate = from.sized(CERTIFICATE_BYTES_MAX);
                if (signedEpoch != null && from.isComplete()) {
                    started.put(
                            signedEpoch.epoch().number(),
                            new StartedEpoch(signedEpoch, Certificate.read(certificate, hasher)));
                }
            }
        });
    }

    /** Returns the earliest signed epoch in the records, or null. Its signature identifies the records' authority. */
    static @Nullable SignedEpoch first(Map<String, Bytes> records, Hasher hasher) {
        return records.entrySet().stream()
                .filter(each -> each.getKey().startsWith(EPOCH))
                .map(each -> SignedEpoch.read(each.getValue(), hasher))
                .filter(Objects::nonNull)
                .filter(SignedEpoch::isSigned)
                .min(Comparator.comparingInt(each -> each.epoch().number()))
                .orElse(null);
    }

    /** Returns the certificate of the block that ended an epoch; null until the next epoch starts. */
    @Nullable
    public Certificate lastOf(int number) {
        Map.Entry<Integer, StartedEpoch> next = started.higherEntry(number);
        return next == null ? null : next.getValue().namedBy();
    }

    /** Returns the current epoch, or null. */
    @Nullable
    public SignedEpoch current() {
        return started.isEmpty() ? null : started.lastEntry().getValue().signedEpoch();
    }

    /** Returns the known epoch with this hash, or null. */
    @Nullable
    public SignedEpoch get(Hash hash) {
        return known.get(hash);
    }

    /**
     * Adds an epoch that the authority signed or that a block names.
     *
     * @return the records to persist; empty if nothing changed
     */
    public Map<String, Bytes> learn(SignedEpoch signedEpoch) {
        return learn(signedEpoch, false);
    }

    /**
     * Adds an epoch as {@link #learn(SignedEpoch)} does.
     *
     * <p>Certificates start at an epoch's signature, and must verify with the current authority's key.
     *
     * @param isCurrent whether the current authority signed it, whose signature replaces that of a former one
     */
    public Map<String, Bytes> learn(SignedEpoch signedEpoch, boolean isCurrent) {
        Epoch epoch = signedEpoch.epoch();
        SignedEpoch before = known.get(epoch.hash());
        if (before == null
                ? known.size() - started.size() >= WAITING_MAX
                : before.equals(signedEpoch) || !signedEpoch.isSigned() || (before.isSigned() && !isCurrent)) {
            return Collections.emptyMap();
        }
        known.put(epoch.hash(), signedEpoch);
        started.computeIfPresent(
                epoch.number(),
                (_, each) -> each.signedEpoch().epoch().equals(epoch)
                        ? new StartedEpoch(signedEpoch, each.namedBy())
                        : each);
        return Collections.singletonMap(EPOCH + epoch.hash().hex(), signedEpoch.encode());
    }

    /**
     * Forgets the signed epochs that have not started, unless a trusted authority signed them or a block names them.
     *
     * @param named the hash of the epoch that the last block names
     * @return the records to persist
     */
    public Map<String, Bytes> retain(Predicate<SignedEpoch> isTrusted, Hash named) {
        Map<String, Bytes> changes = new TreeMap<>();
        for (SignedEpoch each : List.copyOf(known.values())) {
            Hash hash = each.epoch().hash();
            SignedEpoch begun = of(each.epoch().number());
            boolean isNeeded =
                    hash.equals(named) || (begun != null && begun.epoch().hash().equals(hash));
            if (!isNeeded && each.isSigned() && !isTrusted.test(each)) {
                known.remove(hash);
                changes.put(EPOCH + hash.hex(), Bytes.NONE);
            }
        }
        return changes;
    }

    /**
     * Starts a known epoch.
     *
     * @param namedBy the certificate of the block that names it, or null
     * @return the records to persist
     */
    public Map<String, Bytes> start(SignedEpoch signedEpoch, @Nullable Certificate namedBy) {
        Epoch epoch = signedEpoch.epoch();
        started.put(epoch.number(), new StartedEpoch(signedEpoch, namedBy));
        Bytes certificate = namedBy == null ? Bytes.NONE : namedBy.encode();
        return Collections.singletonMap(
                BEGUN + epoch.number(),
                new RecordWriter().hash(epoch.hash()).sized(certificate).toBytes());
    }

    /** Returns the latest epoch that the authority has signed to replace the current voters, or null. */
    @Nullable
    SignedEpoch next() {
        return known.values().stream()
                .filter(this::replacesPresent)
                .max(Comparator.comparingLong((SignedEpoch each) -> each.epoch().millis())
                        .thenComparing(each -> each.epoch().hash()))
                .orElse(null);
    }

    /** Returns whether a signed epoch may come next, even if the authority has signed a later one. */
    boolean mayFollow(Hash hash) {
        SignedEpoch signedEpoch = known.get(hash);
        return signedEpoch != null && replacesPresent(signedEpoch);
    }

    private boolean replacesPresent(SignedEpoch signedEpoch) {
        SignedEpoch now = current();
        StartedEpoch named = now == null ? null : started.get(now.epoch().naming() * Epoch.CHANGES_MAX);
        return named != null && signedEpoch.epoch().replaces(named.signedEpoch().epoch());
    }

    /** Returns the epoch with this number; null unless it has started. */
    @Nullable
    public SignedEpoch of(int number) {
        StartedEpoch found = started.get(number);
        return found == null ? null : found.signedEpoch();
    }

    /** Returns all epochs that have started, by number. */
    public NavigableMap<Integer, StartedEpoch> started() {
        return started;
    }
}
