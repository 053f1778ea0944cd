package io.murmur.sidecar.trust.proof;

import io.murmur.config.text.Formats;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.RevocationList;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the verifier of a proof trusts and requires. Every condition that is given applies.
 *
 * @param authorities a signer needs a passport from one of them; may be empty
 * @param identities a signer must be one of them; may be empty
 * @param root some path must lead to it
 * @param signers how many signers must meet the conditions
 * @param revocations verified lists, none of which may exclude a signer; may be empty
 */
public record ProofPolicy(
        List<Bytes> authorities,
        List<Writer> identities,
        @Nullable Hash root,
        int signers,
        @Nullable Duration maxAge,
        @Nullable String swarm,
        List<RevocationList> revocations) {
    /** How far a signer's clock may be ahead. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /**
     * A signer that meets the conditions.
     *
     * @param identity the hash of its public key, as {@code murmur version} shows it
     * @param name the name in its passport; absent without an authority
     * @param issuerIds who issued its passport, and those that this renews. Empty if the authority did; absent without one
     * @param signedMillis when it signed, by its own clock
     * @param root its swarm root at that time
     */
    public record Signer(
            String identity,
            @Nullable String name,
            @Nullable List<String> issuerIds,
            long signedMillis,
            String root) {}

    public ProofPolicy {
        if (authorities.isEmpty()
                && identities.isEmpty()
                && (root == null || signers > 1 || maxAge != null || swarm != null)) {
            throw new IllegalArgumentException("anyone can sign a proof, so say whom you trust");
        }
    }

    /** Returns whether only the signers of a root can meet the conditions, and not the owner of an entry. */
    public boolean needsStatements() {
        return !authorities.isEmpty() || signers > 1 || maxAge != null || swarm != null;
    }

    /** Returns the signers that count. There are none if only a root is trusted. */
    public List<Signer> accept(SignedProof proof, long nowMillis, SignatureCheck signatures) throws NotProvedException {
        requireRoot(proof.statements().stream().map(Statement::root).toList());
        if (authorities.isEmpty() && identities.isEmpty()) {
            return List.of();
        }
        NotProvedException.unless(
                swarm == null || swarm.equals(proof.claim().swarm()), "the proof is of another swarm");
        List<Signer> counted = new ArrayList<>();
        StringBuilder others = new StringBuilder();
        for (Statement each : proof.statements()) {
            String objection = objection(each, nowMillis, signatures);
            if (objection == null) {
                counted.add(signer(each));
            } else {
                others.append("; ").append(each.identity().hex()).append(' ').append(objection);
            }
        }
        NotProvedException.unless(
                counted.size() >= Math.max(1, signers),
                "the proof has " + counted.size() + " of " + signers + " required signers" + others);
        return counted;
    }

    private Signer signer(Statement trusted) {
        Credential credential = authorities.isEmpty() ? null : Credential.read(trusted.passport());
        return new Signer(
                trusted.identity().hex(),
                credential == null ? null : credential.passport().name(),
                credential == null
                        ? null
                        : credential.issuers().stream()
                                .map(key -> HexFormat.of().toHexDigits(OwnerKey.idOf(key)))
                                .toList(),
                trusted.millis(),
                trusted.root().hex());
    }

    /** Fails unless the trusted root, if any, is among those that a sound proof leads to. */
    public void requireRoot(List<Hash> roots) throws NotProvedException {
        NotProvedException.unless(
                root == null || roots.contains(root),
                "the proof leads to another root, " + roots.getFirst().hex()
                        + ". Every write changes the root; a proof with --signers does not depend on that");
    }

    /** Returns why a signer does not count, or null. */
    public @Nullable String objection(Statement statement, long nowMillis, SignatureCheck signatures) {
        String ofPassport = authorities.isEmpty() ? null : passportObjection(statement, signatures);
        if (ofPassport != null) {
            return ofPassport;
        }
        if (!identities.isEmpty() && !identities.contains(statement.identity())) {
            return "is not among the trusted identities";
        }
        long ageMillis = nowMillis - statement.millis();
        if (maxAge != null && (ageMillis > maxAge.toMillis() || -ageMillis > CLOCK_SKEW.toMillis())) {
            return "signed at " + Formats.time(statement.millis())
                    + (ageMillis < 0 ? ", which is ahead of this machine's clock" : ", which is too long ago");
        }
        return null;
    }

    private @Nullable String passportObjection(Statement statement, SignatureCheck signatures) {
        Credential credential = Credential.read(statement.passport());
        if (credential == null || !credential.passport().key().equals(statement.publicKey())) {
            return "has no passport of its own";
        }
        return switch (new Authorities(authorities).validate(credential, statement.millis(), signatures)) {
            case FOREIGN -> "has no passport from this authority (after a rotation, use the old key)";
            case EARLY -> "signed before its passport was valid";
            case EXPIRED ->
                "signed after its passport had expired, at "
                        + Formats.time(credential.passport().untilMillis());
            case null -> revocations.isEmpty() ? null : exclusion(credential, signatures);
        };
    }

    /** A successor's list lacks the retirements of the authority that it replaced. */
    private @Nullable String exclusion(Credential credential, SignatureCheck signatures) {
        Bytes authority = Objects.requireNonNull(new Authorities(authorities).signerOf(credential, signatures));
        if (revocations.stream().noneMatch(list -> list.authorities().contains(authority))) {
            return "has a passport from an authority whose list of revocations is missing";
        }
        return revocations.stream()
                .flatMap(list -> Stream.ofNullable(list.objection(credential)))
                .findFirst()
                .orElse(null);
    }
}
