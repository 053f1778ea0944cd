package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The certificate that this agent presents, and those of its peers that it accepts. Thread-safe. */
final class Certificates {
    /** Far more than a ledger has agents. Beyond it, all connections are reopened and revalidated. */
    private static final int ACCEPTED_MAX = 4_096;

    private final Supplier<List<Bytes>> secrets;
    private final LedgerIdentity identity;
    private final DerivedCertificate own = DerivedCertificate.of(randomSecret());
    private final Set<X509Certificate> accepted = ConcurrentHashMap.newKeySet();
    private List<Bytes> knownSecrets = List.of();
    private Bytes knownProof = Bytes.NONE;
    private List<DerivedCertificate> derived = List.of();
    /** One for each secret, starting with the one in use. */
    private List<DerivedCertificate> presented = List.of();

    private boolean outdated;

    Certificates(Supplier<List<Bytes>> secrets, LedgerIdentity identity) {
        this.secrets = secrets;
        this.identity = identity;
    }

    private static Bytes randomSecret() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        return Bytes.of(secret);
    }

    /** Rereads the secrets and this agent's proof, and returns its certificates, starting with the one in use. */
    synchronized List<DerivedCertificate> presented() {
        List<Bytes> now = List.copyOf(secrets.get());
        Bytes proof = identity.prove(DerivedCertificate.publicKeyOf(own.certificate()));
        if (!now.equals(knownSecrets) || !proof.equals(knownProof)) {
            outdated |= !knownSecrets.isEmpty()
                    && !(now.containsAll(knownSecrets)
                            && now.getFirst().equals(knownSecrets.getFirst())
                            && proof.equals(knownProof));
            derived = now.stream().map(DerivedCertificate::of).toList();
            presented = proof.length() == 0
                    ? derived
                    : derived.stream().map(issuer -> issuer.issue(own, proof)).toList();
            knownSecrets = now;
            knownProof = proof;
        }
        return presented;
    }

    /** Returns whether a peer may connect, or was allowed to stay at the last {@link #refresh}. */
    boolean accepts(X509Certificate peer) {
        if (accepted.contains(peer)) {
            return true;
        }
        boolean valid = isValid(peer);
        if (valid) {
            accepted.add(peer);
        }
        return valid;
    }

    private boolean isValid(X509Certificate peer) {
        return issuers().stream().anyMatch(issuer -> issuer.vouchesFor(peer))
                && identity.admits(DerivedCertificate.publicKeyOf(peer), DerivedCertificate.proofOf(peer));
    }

    private synchronized List<DerivedCertificate> issuers() {
        var _ = presented();
        return derived;
    }

    /** Checks all peers again. Returns whether an open connection may depend on a certificate that is out of date. */
    synchronized boolean refresh() {
        var _ = presented();
        boolean full = accepted.size() > ACCEPTED_MAX;
        boolean reopen = accepted.removeIf(peer -> full || !isValid(peer)) || outdated;
        outdated = false;
        return reopen;
    }
}
