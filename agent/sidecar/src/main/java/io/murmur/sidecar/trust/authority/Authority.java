package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PostQuantumKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Nominee;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.epoch.WeightRule;
import io.murmur.voting.factor.FactorRule;
import io.murmur.voting.proof.CertificateCheck;
import io.murmur.voting.proof.EpochTrail;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A swarm's certificate authority: issues and revokes passports, and signs voter sets. */
public final class Authority {
    /** Passports are backdated by this much, because an agent's clock may be behind. */
    public static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** A revocation also covers the agent's earlier passports, which may expire after the one that it names. */
    private static final Duration REVOCATION_RETENTION = Duration.ofDays(400);

    private final OwnerKey key;
    private final InstantSource clock;
    private final SecureRandom random;
    private final SignatureCheck signatures = new VoteSignatures();
    private final Hasher hasher = new Hasher();

    public Authority(OwnerKey key, InstantSource clock, SecureRandom random) {
        this.key = key;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Issues a passport for an agent.
     *
     * @param principal the person or team responsible for the agent
     * @param weight its voting weight; 0 for a non-voter
     */
    public Passport issue(PassportRequest request, String principal, int weight, Duration lifetime) {
        long now = clock.millis();
        Passport unsigned = new Passport(
                request.key(),
                random.nextLong(),
                request.name(),
                principal,
                weight,
                now - CLOCK_SKEW.toMillis(),
                now + lifetime.toMillis(),
                Bytes.NONE);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /**
     * Lets an agent issue passports without a vote.
     *
     * @param validity how long the delegation lasts
     * @param lifetime the longest lifetime of a passport
     */
    public Delegation delegate(Bytes issuer, String principal, Duration validity, Duration lifetime) {
        Delegation unsigned = new Delegation(
                issuer, principal, clock.millis() + validity.toMillis(), lifetime.toMillis(), Bytes.NONE);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /** Retires an issuer, whose last known enrolment was at {@code lastMillis}. */
    public Delegation retire(Delegation held, long lastMillis) {
        Delegation unsigned =
                new Delegation(held.issuer(), held.principal(), Delegation.RETIRED, lastMillis, Bytes.NONE);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /** Permits an agent to change the swarm's keys. */
    public KeyPermit permit(long agent, Duration lifetime) {
        long now = clock.millis();
        return new KeyPermit(agent, now - CLOCK_SKEW.toMillis(), now + lifetime.toMillis(), Bytes.NONE).signedBy(key);
    }

    /** Orders the agents that trust {@code before}, of which this authority must be the first, to trust {@code after}. */
    public AuthorityPlan plan(List<Bytes> before, List<Bytes> after) {
        return AuthorityPlan.signed(key, before, after);
    }

    /** Signs a former authority's revocation, unchanged. */
    public Revocation carry(Revocation revocation) {
        return revocation.signed(key.sign(revocation.subject(hasher)));
    }

    /** Signs a former authority's passport, unchanged, so that every revocation of it still applies. */
    public Passport carry(Passport passport) {
        return passport.signed(key.sign(passport.subject(hasher)));
    }

    /** Signs an epoch, which makes it a trust anchor for certificates. */
    public SignedEpoch sign(Epoch epoch) {
        return new SignedEpoch(epoch, key.sign(SignedEpoch.subject(epoch, hasher)));
    }

    /**
     * Attests an epoch and the post-quantum keys of its voters.
     *
     * @param fingerprints by voter; {@link Hash#ZERO} for a voter without a key
     */
    public Attestation attest(Epoch epoch, List<Hash> fingerprints) {
        return Attestation.of(epoch, clock.millis(), fingerprints, new PostQuantumKey(key), key, hasher);
    }

    /** Returns a tombstone for an owned key, which agents accept although the authority is none of its writers. */
    public Entry delete(Scope scope, byte[] ownedKey, long version) {
        Entry tombstone = Entry.tombstone(new Origin(version, key.id(), scope), ownedKey, hasher);
        return tombstone.sealed(key.seal(tombstone.contentHash()));
    }

    public Bytes publicKey() {
        return key.publicKey();
    }

    /** Returns the text of the file with both public keys. */
    public String publicKeys() {
        return SwarmFile.AUTHORITY.text(key.publicKey())
                + SwarmFile.POST_QUANTUM_AUTHORITY.text(new PostQuantumKey(key).publicKey());
    }

    /** Returns whether the trail starts at an epoch that this authority signed, and every link in it was decided. */
    public boolean isAnchorOf(EpochTrail trail) {
        return new CertificateCheck(signatures, hasher).verify(trail, key.publicKey()) == null;
    }

    /** Revokes a passport and all earlier passports of the same agent. */
    public Revocation revoke(Passport passport) {
        long untilMillis = Math.max(passport.untilMillis(), clock.millis() + REVOCATION_RETENTION.toMillis());
        Revocation unsigned = Revocation.of(passport, clock.millis(), untilMillis);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /**
     * Revokes all passports that an agent has now, without knowing them. This includes those issued within the next
     * hour, because the clock that dated them may have been ahead.
     *
     * @param remaining how long the last of them may still be valid
     */
    public Revocation revoke(long id, Duration remaining) {
        long now = clock.millis();
        Revocation unsigned = Revocation.of(id, now, now, now + remaining.toMillis());
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /** Returns why a passport is invalid at the current time, or null if it is valid. */
    public Passport.@Nullable ValidationError check(Passport passport) {
        return passport.validate(key.publicKey(), clock.millis(), signatures, hasher);
    }

    /** Returns whether this authority, or an issuer that it delegated to, signed a passport. */
    public boolean hasSigned(Credential credential) {
        return credential.validate(key.publicKey(), clock.millis(), signatures, hasher)
                != Passport.ValidationError.FOREIGN;
    }

    public boolean hasSigned(SignedEpoch epoch) {
        return epoch.isSignedBy(key.publicKey(), signatures, hasher);
    }

    /**
     * Creates and signs an epoch whose voters are the holders of these passports.
     *
     * @param rule how weights are derived from stake and behaviour
     * @param factors {@link FactorRule#NONE} unless the rule has factors
     * @param previous the epoch to replace; null for the first
     */
    public SignedEpoch found(List<Passport> passports, WeightRule rule, FactorRule factors, @Nullable Epoch previous) {
        List<Nominee> nominees = passports.stream()
                .map(passport -> new Nominee(passport.key(), passport.weight(), passport.principal()))
                .toList();
        return appoint(nominees, rule, factors, previous);
    }

    /** Creates and signs an epoch as {@link #found} does, for voters that need no passports. */
    public SignedEpoch appoint(List<Nominee> nominees, WeightRule rule, FactorRule factors, @Nullable Epoch previous) {
        byte[] seed = new byte[Hash.BYTES];
        random.nextBytes(seed);
        Epoch epoch = Epoch.named(previous, clock.millis(), Hash.read(seed, 0), rule, factors, nominees, hasher);
        return sign(epoch);
    }
}
