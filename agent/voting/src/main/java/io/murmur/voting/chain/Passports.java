package io.murmur.voting.chain;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.RevocationTable;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.identity.TrustedRevocations;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.wire.Bytes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The passports and revocations received as entries. For each agent it retains the newest passport and the widest
 * revocation, so the order of arrival does not matter while there is capacity.
 */
public final class Passports {
    /** Enough for all voters. Passports of other agents use the remaining capacity. */
    static final int PASSPORTS_MAX = 1_024;

    /** The serial number only breaks ties. */
    private static final Comparator<Passport> BY_AGE =
            Comparator.comparingLong(Passport::fromMillis).thenComparingLong(Passport::serial);

    private final SignatureCheck signatures;
    private final Hasher hasher;
    private final Map<Bytes, Passport> passports = new HashMap<>();
    private final TrustedRevocations revocations;
    private List<Bytes> authorities;

    /**
     * Creates an empty set.
     *
     * @param authority the public key that must have signed passports and revocations
     */
    public Passports(Bytes authority, SignatureCheck signatures, Hasher hasher) {
        this.authorities = List.of(authority);
        this.signatures = signatures;
        this.hasher = hasher;
        this.revocations = new TrustedRevocations(authorities, signatures, hasher, RevocationTable.CAPACITY);
    }

    /** Changes the trusted authorities, and forgets what only others have signed. */
    public void trust(List<Bytes> next) {
        boolean hasRetired = !next.containsAll(authorities);
        authorities = next;
        revocations.trust(next);
        if (hasRetired) {
            passports.values().removeIf(passport -> !isSigned(passport));
        }
    }

    private boolean isSigned(Passport passport) {
        return authorities.stream()
                .anyMatch(key -> signatures.verify(key, passport.subject(hasher), passport.signature()));
    }

    /** Returns the key under which an agent publishes its passport. */
    public static byte[] key(Bytes publicKey, Hasher hasher) {
        return DecisionNames.key(VoterDirectory.identity(publicKey, hasher), DecisionNames.PASSPORT);
    }

    /**
     * Returns the key under which an agent publishes a revocation.
     *
     * @param publisher the public key of the publishing agent, which may be any agent
     */
    public static byte[] key(Bytes publisher, Revocation revocation, Hasher hasher) {
        return DecisionNames.key(
                VoterDirectory.identity(publisher, hasher),
                DecisionNames.REVOCATION + HexFormat.of().toHexDigits(revocation.id(hasher)));
    }

    /** Returns the revocation in an entry, or null. Does not verify its signature. */
    public static @Nullable Revocation revocation(Entry entry) {
        return OwnedKey.isOwned(entry.keyBytes()) && DecisionNames.of(entry).startsWith(DecisionNames.REVOCATION)
                ? Revocation.read(Bytes.of(entry.value()))
                : null;
    }

    /**
     * Handles an entry under an owned key, ignoring all but passports and revocations.
     *
     * @param name the name part of the key
     * @return whether a passport or revocation was stored
     */
    public boolean onEntry(String name, Entry entry) {
        if (name.equals(DecisionNames.PASSPORT)) {
            Passport passport = Passport.read(Bytes.of(entry.value()));
            // only the owner's entry counts, so that one agent cannot fill the capacity with the passports of others
            return passport != null && isOwn(passport, entry) && learn(passport);
        }
        if (name.startsWith(DecisionNames.REVOCATION)) {
            Revocation revocation = Revocation.read(Bytes.of(entry.value()));
            return revocation != null && revocations.add(revocation);
        }
        return false;
    }

    private boolean isOwn(Passport passport, Entry entry) {
        Hash identity = VoterDirectory.identity(passport.key(), hasher);
        return OwnedName.admits(entry.keyBytes(), identity);
    }

    private boolean learn(Passport passport) {
        Passport known = passports.get(passport.key());
        boolean isNew = known == null ? hasCapacity(passport) : BY_AGE.compare(passport, known) > 0;
        // verify the signature last, because it is the expensive check
        if (!isNew || !isSigned(passport)) {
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

    /** A passport with a vote may evict one without. */
    private boolean hasCapacity(Passport passport) {
        return passports.size() < PASSPORTS_MAX
                || (passport.votes() && passports.values().stream().anyMatch(other -> !other.votes()));
    }

    /** Returns an agent's newest passport, even if it is expired or revoked; null if none is known. */
    public @Nullable Passport passport(Bytes publicKey) {
        return passports.get(publicKey);
    }

    /** Returns the public keys of the agents whose passports carry a vote, and are neither expired nor revoked. */
    List<Bytes> eligible(long nowMillis) {
        return passports.values().stream()
                .filter(passport ->
                        passport.votes() && nowMillis < passport.untilMillis() && !isRevoked(passport.key()))
                .map(Passport::key)
                .toList();
    }

    /** Returns the revocation in an entry if it is the one in effect for its agent; otherwise null. */
    @Nullable
    public Revocation knownRevocation(Entry entry) {
        Revocation read = revocation(entry);
        return read != null && read.equals(revocations.get(read.id(hasher))) ? read : null;
    }

    /** Returns whether the authority has revoked an agent's passport and issued no later one. */
    public boolean isRevoked(Bytes publicKey) {
        Revocation revocation = revocations.get(publicKey);
        Passport passport = passports.get(publicKey);
        return revocation != null && (passport == null || revocation.covers(passport, hasher));
    }

    /** Returns whether an agent is revoked by a revocation made after a time, in milliseconds since 1970. */
    boolean isRevokedSince(Bytes publicKey, long millis) {
        Revocation revocation = revocations.get(publicKey);
        return revocation != null && revocation.atMillis() > millis && isRevoked(publicKey);
    }
}
