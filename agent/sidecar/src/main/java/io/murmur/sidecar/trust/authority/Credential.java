package io.murmur.sidecar.trust.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.identity.Revocation;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A passport, with everything that links it to the authority. The authority signs a passport itself (format 1), or
 * delegates that to an issuer (format 2). Format 2 has no weight, so a delegated passport never votes.
 *
 * @param delegation null if the authority signed the passport
 * @param formerIssuers the other issuers of the passports that this one renews, the most recent first. Without them,
 *     the holder of a stolen issuer could renew its passports elsewhere, and keep them after the revocation. An ephemeral passport has none, and names its token there
 */
public record Credential(Passport passport, @Nullable Delegation delegation, List<Bytes> formerIssuers) {
    /** The maximum length of the encoding. */
    public static final int BYTES_MAX = 600;

    /** The longest lifetime of an ephemeral passport. */
    public static final Duration EPHEMERAL_LIFETIME = Duration.ofHours(1);

    /** As many as fit {@link #BYTES_MAX} with the longest name and principal. */
    static final int FORMER_ISSUERS_MAX = 5;

    private static final int DELEGATED = 2;

    /** Precedes the id of an ephemeral passport's token, which together are as long as a key. */
    private static final Bytes EPHEMERAL = Bytes.utf8("murmur ephemeral token: ");

    /** Wraps a passport that the authority signed. */
    public static Credential of(Passport passport) {
        return new Credential(passport, null, List.of());
    }

    /**
     * Issues a passport for as long as a delegation allows.
     *
     * @param delegation must not have ended
     * @param earlierIssuers the {@link #issuers} of the passport to renew; empty for a first one
     */
    public static Credential issue(
            OwnerKey issuer,
            Delegation delegation,
            Bytes key,
            String name,
            List<Bytes> earlierIssuers,
            long nowMillis) {
        long fromMillis = nowMillis - Authority.CLOCK_SKEW.toMillis();
        long untilMillis = nowMillis + Math.min(delegation.lifetimeMillis(), delegation.untilMillis() - nowMillis);
        if (earlierIssuers.stream().anyMatch(Credential::namesToken)) {
            untilMillis = Math.min(untilMillis, nowMillis + EPHEMERAL_LIFETIME.toMillis());
        }
        List<Bytes> former = earlierIssuers.stream()
                .filter(other -> !other.equals(delegation.issuer()))
                .limit(FORMER_ISSUERS_MAX)
                .toList();
        Passport unsigned = new Passport(key, 0, name, delegation.principal(), 0, fromMillis, untilMillis, Bytes.NONE);
        Hash subject = new Credential(unsigned, delegation, former).subject(delegation, new Hasher());
        return new Credential(unsigned.signed(issuer.sign(subject)), delegation, former);
    }

    /** Issues a passport to the holder of an ephemeral token. */
    public static Credential issueEphemeral(
            OwnerKey issuer, Delegation delegation, Bytes key, String name, long token, long nowMillis) {
        Bytes mark = new RecordWriter().bytes(EPHEMERAL).u64(token).toBytes();
        return issue(issuer, delegation, key, name, List.of(mark), nowMillis);
    }

    private static boolean namesToken(Bytes former) {
        return former.part(0, EPHEMERAL.length()).equals(EPHEMERAL);
    }

    /** Returns the id of the token of an ephemeral passport; empty for a lasting one. */
    public OptionalLong token() {
        return formerIssuers.stream()
                .filter(Credential::namesToken)
                .mapToLong(mark -> new RecordReader(mark.part(EPHEMERAL.length(), Long.BYTES)).u64())
                .findFirst();
    }

    public boolean isEphemeral() {
        return token().isPresent();
    }

    /**
     * Returns whether the passport and its grace period have ended. An ephemeral one has no grace period, and never
     * counts if it was issued for longer than {@link #EPHEMERAL_LIFETIME}.
     */
    public boolean hasLapsed(long nowMillis) {
        return isEphemeral()
                ? nowMillis >= passport.untilMillis()
                        || passport.untilMillis() - issuedMillis() > EPHEMERAL_LIFETIME.toMillis()
                : nowMillis - OwnPassport.GRACE.toMillis() >= passport.untilMillis();
    }

    /** Returns when the passport was issued, in milliseconds since 1970. Its start is backdated. */
    public long issuedMillis() {
        return passport.fromMillis() + Authority.CLOCK_SKEW.toMillis();
    }

    /** Returns the keys whose revocation ends this passport too, its issuer's first. Empty if the authority signed it. */
    public List<Bytes> issuers() {
        return delegation == null
                ? List.of()
                : Stream.concat(Stream.of(delegation.issuer()), formerIssuers.stream())
                        .toList();
    }

    /**
     * Returns a revocation that ends this passport, or null. Any revocation of its agent or of an issuer ends a delegated
     * one: otherwise a renewal between the signing of a revocation and its arrival would escape it.
     */
    public @Nullable Revocation revocation(Function<Bytes, @Nullable Revocation> byKey) {
        Revocation own = byKey.apply(passport.key());
        if (own != null && (delegation != null || own.covers(passport, new Hasher()))) {
            return own;
        }
        return issuers().stream()
                .flatMap(issuer -> Stream.ofNullable(byKey.apply(issuer)))
                .findFirst()
                .orElse(null);
    }

    /** Checks the signatures and the validity period. Returns null if the passport is valid. */
    public Passport.@Nullable ValidationError validate(
            Bytes authority, long nowMillis, SignatureCheck signatures, Hasher hasher) {
        if (delegation == null) {
            return passport.validate(authority, nowMillis, signatures, hasher);
        }
        if (passport.untilMillis() > delegation.untilMillis()
                || passport.untilMillis() - issuedMillis() > delegation.lifetimeMillis()
                || !delegation.isSignedBy(authority, signatures, hasher)
                || !signatures.verify(delegation.issuer(), subject(delegation, hasher), passport.signature())) {
            return Passport.ValidationError.FOREIGN;
        }
        if (nowMillis < passport.fromMillis()) {
            return Passport.ValidationError.EARLY;
        }
        return nowMillis < passport.untilMillis() ? null : Passport.ValidationError.EXPIRED;
    }

    /** The leading format number separates this hash from that of a format 1 passport. */
    private Hash subject(Delegation under, Hasher hasher) {
        return unsigned(under).digest(Domain.PASSPORT, hasher);
    }

    private RecordWriter unsigned(Delegation under) {
        RecordWriter to = new RecordWriter().u8(DELEGATED).bytes(under.encode()).u8(formerIssuers.size());
        formerIssuers.forEach(to::bytes);
        return to.bytes(passport.key())
                .text(passport.name())
                .u64(passport.fromMillis())
                .u64(passport.untilMillis());
    }

    /** Returns the canonical encoding. */
    public Bytes encode() {
        return delegation == null
                ? passport.encode()
                : unsigned(delegation).bytes(passport.signature()).toBytes();
    }

    /** Decodes a passport of either format; null if the bytes are malformed. Verifies no signature. */
    public static @Nullable Credential read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        if (from.u8() != DELEGATED) {
            Passport passport = Passport.read(bytes);
            return passport == null ? null : of(passport);
        }
        Delegation delegation = Delegation.read(from);
        int count = from.u8();
        from.check(count <= FORMER_ISSUERS_MAX);
        List<Bytes> former = from.list(count, item -> item.bytes(SignatureCheck.PUBLIC_KEY_BYTES));
        Passport passport = new Passport(
                from.bytes(SignatureCheck.PUBLIC_KEY_BYTES),
                0,
                from.text(Member.NAME_BYTES_MAX),
                delegation.principal(),
                0,
                from.u64(),
                from.u64(),
                from.bytes(Delegation.SIGNATURE_BYTES));
        from.check(passport.fromMillis() >= 0 && passport.untilMillis() > passport.fromMillis());
        return from.isComplete() ? new Credential(passport, delegation, former) : null;
    }
}
