package io.murmur.sidecar.trust.proof;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Authorities;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.voting.epoch.SignatureCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the verifier of a proof trusts and requires. Every condition that is given applies.
 *
 * @param authorities a signer needs a passport from one of them; may be empty
 * @param identities a signer must be one of them; may be empty
 * @param root some path must lead to it
 * @param signers how many signers must meet the conditions
 */
public record ProofPolicy(
        List<Bytes> authorities,
        List<Writer> identities,
        @Nullable Hash root,
        int signers,
        @Nullable Duration maxAge,
        @Nullable String swarm) {
    /** How far a signer's clock may be ahead. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /**
     * A signer that meets the conditions.
     *
     * @param identity the hash of its public key, as {@code murmur version} shows it
     * @param name the name in its passport; absent without an authority
     * @param signedMillis when it signed, by its own clock
     * @param root its swarm root at that time
     */
    public record Signer(String identity, @Nullable String name, long signedMillis, String root) {}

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
            Credential credential = each.credential(new Authorities(authorities), signatures);
            String name = credential == null ? null : credential.passport().name();
            String identity = each.identity().hex();
            String objection = objection(each, credential != null, nowMillis);
            if (objection == null) {
                counted.add(
                        new Signer(identity, name, each.millis(), each.root().hex()));
            } else {
                others.append("; ")
                        .append(name == null ? identity : name)
                        .append(' ')
                        .append(objection);
            }
        }
        NotProvedException.unless(
                counted.size() >= Math.max(1, signers),
                "the proof has " + counted.size() + " of " + signers + " required signers" + others);
        return counted;
    }

    /** Fails unless the trusted root, if any, is among those that a sound proof leads to. */
    public void requireRoot(List<Hash> roots) throws NotProvedException {
        NotProvedException.unless(
                root == null || roots.contains(root),
                "the proof leads to another root, " + roots.getFirst().hex()
                        + ". Every write changes the root; a proof with --signers does not depend on that");
    }

    private @Nullable String objection(Statement statement, boolean hasPassport, long nowMillis) {
        if (!authorities.isEmpty() && !hasPassport) {
            return "had no valid passport from this authority";
        }
        if (!identities.isEmpty() && !identities.contains(statement.identity())) {
            return "is not among the trusted identities";
        }
        long ageMillis = nowMillis - statement.millis();
        if (maxAge != null && (ageMillis > maxAge.toMillis() || -ageMillis > CLOCK_SKEW.toMillis())) {
            return "signed at " + Instant.ofEpochSecond(statement.millis() / 1_000)
                    + (ageMillis < 0 ? ", which is ahead of this machine's clock" : ", which is too long ago");
        }
        return null;
    }
}
