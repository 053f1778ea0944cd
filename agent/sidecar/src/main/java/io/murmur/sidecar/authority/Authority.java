package io.murmur.sidecar.authority;

import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.Nominee;
import io.murmur.hierarchical.voting.epoch.Passport;
import io.murmur.hierarchical.voting.epoch.Revocation;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.epoch.WeightRule;
import io.murmur.hierarchical.voting.proof.CertificateCheck;
import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.security.VoteSignatures;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says who belongs to a swarm, and who votes first. */
public final class Authority {
    /** A passport holds from a while before it is made on, because the clocks of agents may be behind. */
    private static final Duration CLOCKS = Duration.ofHours(1);

    /** A revocation covers the earlier passports of its agent, too. They may end later than the one that it names. */
    private static final Duration REMEMBERED = Duration.ofDays(400);

    private final OwnerKey key;
    private final InstantSource clock;
    private final SecureRandom random;
    private final SignatureCheck signatures = new VoteSignatures();
    private final Hasher hasher = new Hasher();

    /** Makes the authority that has this key. */
    public Authority(OwnerKey key, InstantSource clock, SecureRandom random) {
        this.key = key;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Returns a passport for an agent.
     *
     * @param principal who answers for the agent
     * @param weight of its vote; 0 for none
     * @param lifetime how long it holds
     */
    public Passport issue(Request request, String principal, int weight, Duration lifetime) {
        long now = clock.millis();
        Passport unsigned = new Passport(
                request.key(),
                random.nextLong(),
                request.name(),
                principal,
                weight,
                now - CLOCKS.toMillis(),
                now + lifetime.toMillis(),
                Bytes.NONE);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /** Returns an epoch with this authority's word for it. */
    public SignedEpoch sign(Epoch epoch) {
        return new SignedEpoch(epoch, key.sign(SignedEpoch.subject(epoch, hasher)));
    }

    /** Returns whether a way to an epoch begins with one that this authority signed, and each step was decided. */
    public boolean leads(EpochTrail trail) {
        return new CertificateCheck(signatures, hasher).refusal(trail, key.publicKey()) == null;
    }

    /** Returns the revocation of a passport, and of those that the agent had before. */
    public Revocation revoke(Passport passport) {
        long untilMillis = Math.max(passport.untilMillis(), clock.millis() + REMEMBERED.toMillis());
        Revocation unsigned = Revocation.of(passport, clock.millis(), untilMillis);
        return unsigned.signed(key.sign(unsigned.subject(hasher)));
    }

    /** Returns why a passport does not hold now; null if it holds. */
    public Passport.@Nullable Flaw flaw(Passport passport) {
        return passport.flaw(key.publicKey(), clock.millis(), signatures, hasher);
    }

    /** Returns whether this authority signed an epoch. */
    public boolean hasSigned(SignedEpoch founding) {
        return founding.isBy(key.publicKey(), signatures, hasher);
    }

    /**
     * Returns an epoch with the agents of these passports as its voters.
     *
     * @param rule how their weights follow from their stake and what they do
     * @param before the epoch that it comes after; null for the first
     */
    public SignedEpoch found(List<Passport> passports, WeightRule rule, @Nullable Epoch before) {
        byte[] seed = new byte[Hash.BYTES];
        random.nextBytes(seed);
        List<Nominee> nominees = passports.stream()
                .map(passport -> new Nominee(passport.key(), passport.weight(), passport.principal()))
                .toList();
        Epoch epoch = Epoch.named(before, clock.millis(), Hash.read(seed, 0), rule, nominees, hasher);
        return sign(epoch);
    }
}
