package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The passports and revocations that an agent has learnt from entries. Of each agent the newest passport counts, and the
 * revocation that covers most. So the order in which they come does not matter, as long as there is room for all.
 */
public final class Passports {
    /** Enough for all voters. Passports of other agents are kept while there is room. */
    static final int PASSPORTS_MAX = 1_024;

    /** More than an authority revokes within a year, unless it names all agents anew. */
    static final int REVOCATIONS_MAX = 1_024;

    /** The serial only decides between two that begin in the same millisecond. */
    private static final Comparator<Passport> BY_AGE =
            Comparator.comparingLong(Passport::fromMillis).thenComparingLong(Passport::serial);

    private final Bytes authority;
    private final SignatureCheck signatures;
    private final Hasher hasher;
    private final Map<Bytes, Passport> passports = new HashMap<>();
    private final Map<Bytes, Revocation> revocations = new HashMap<>();

    /**
     * No passports yet.
     *
     * @param authority the public key whose signature counts
     */
    public Passports(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        this.authority = authority;
        this.signatures = signatures;
        this.hasher = hasher;
    }

    // --- names -----------------------------------------------------------------------------------------------------

    /** Returns the key under which an agent tells the swarm its passport. */
    public static byte[] key(Bytes publicKey, Hasher hasher) {
        return DecisionNames.key(VoterDirectory.identity(publicKey, hasher), DecisionNames.PASSPORT);
    }

    /**
     * Returns the key under which an agent tells the swarm a revocation.
     *
     * @param teller the public key of that agent, which may be any
     */
    public static byte[] key(Bytes teller, Revocation revocation, Hasher hasher) {
        long revoked = VoterDirectory.identity(revocation.key(), hasher).prefix();
        return DecisionNames.key(
                VoterDirectory.identity(teller, hasher),
                DecisionNames.REVOCATION + HexFormat.of().toHexDigits(revoked));
    }

    /** Returns the revocation in an entry; null if there is none. Its signature may still be forged. */
    public static @Nullable Revocation revocation(Entry entry) {
        return OwnedKey.isOwned(entry.keyBytes()) && DecisionNames.of(entry).startsWith(DecisionNames.REVOCATION)
                ? Revocation.read(Bytes.of(entry.value()))
                : null;
    }

    // --- what entries say ------------------------------------------------------------------------------------------

    /**
     * Takes an entry under an owned key, whatever it is about.
     *
     * @param name the rest of the key
     * @return whether the answers about an agent may be others now
     */
    public boolean learnt(String name, Entry entry) {
        if (name.equals(DecisionNames.PASSPORT)) {
            Passport passport = Passport.read(Bytes.of(entry.value()));
            // nobody else may fill the memory with the passports of other agents
            return passport != null && isOwn(passport, entry) && learn(passport);
        }
        if (name.startsWith(DecisionNames.REVOCATION)) {
            Revocation revocation = Revocation.read(Bytes.of(entry.value()));
            return revocation != null && learn(revocation);
        }
        return false;
    }

    private boolean isOwn(Passport passport, Entry entry) {
        Hash identity = VoterDirectory.identity(passport.key(), hasher);
        return OwnedName.admits(entry.keyBytes(), identity);
    }

    private boolean learn(Passport passport) {
        Passport known = passports.get(passport.key());
        boolean isNew = known == null ? hasRoom(passport) : BY_AGE.compare(passport, known) > 0;
        // the signature comes last, because it costs far more
        if (!isNew || !signatures.isBy(authority, passport.subject(hasher), passport.signature())) {
            return false;
        }
        passports.put(passport.key(), passport);
        if (passports.size() > PASSPORTS_MAX) {
            passports.values().stream()
                    .filter(other -> !other.votes())
                    .findAny()
                    .ifPresent(other -> passports.remove(other.key()));
        }
        return true;
    }

    /** An agent that may vote takes the place of one that may not. */
    private boolean hasRoom(Passport passport) {
        return passports.size() < PASSPORTS_MAX
                || (passport.votes() && passports.values().stream().anyMatch(other -> !other.votes()));
    }

    private boolean learn(Revocation revocation) {
        Revocation known = revocations.get(revocation.key());
        boolean isNew = known == null || revocation.fromMillis() > known.fromMillis();
        if (!isNew || !revocation.isBy(authority, signatures, hasher)) {
            return false;
        }
        revocations.put(revocation.key(), revocation);
        if (revocations.size() > REVOCATIONS_MAX) {
            revocations.values().stream()
                    .min(Comparator.comparingLong(Revocation::untilMillis))
                    .ifPresent(first -> revocations.remove(first.key()));
        }
        return true;
    }

    // --- answers ---------------------------------------------------------------------------------------------------

    /** Returns the newest passport of the agent with a public key, whether it holds or not; null if none is known. */
    public @Nullable Passport passport(Bytes publicKey) {
        return passports.get(publicKey);
    }

    /** Returns the revocation in an entry if it is the one that counts for its agent; else null. */
    @Nullable
    public Revocation knownRevocation(Entry entry) {
        Revocation read = revocation(entry);
        return read != null && read.equals(revocations.get(read.key())) ? read : null;
    }

    /** Returns whether the authority has revoked the passport of an agent, and has not given it a later one. */
    public boolean isRevoked(Bytes publicKey) {
        Revocation revocation = revocations.get(publicKey);
        Passport passport = passports.get(publicKey);
        return revocation != null && (passport == null || revocation.covers(passport));
    }

    /** Returns whether that was after a time, in milliseconds since 1970. */
    boolean isRevokedSince(Bytes publicKey, long millis) {
        Revocation revocation = revocations.get(publicKey);
        return revocation != null && revocation.atMillis() > millis && isRevoked(publicKey);
    }
}
