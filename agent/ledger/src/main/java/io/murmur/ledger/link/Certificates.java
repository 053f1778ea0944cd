package io.murmur.ledger.link;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.format.DerivedCertificate;
import io.murmur.protocol.wire.Bytes;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The certificate that this agent presents, and those of its peers that it accepts. Thread-safe. */
final class Certificates {
    /** Far more than a ledger has agents. Beyond it, all connections are reopened and revalidated. */
    private static final int ACCEPTED_MAX = 4_096;

    /** A certificate that an outgoing connection has accepted. */
    private record Server(String address, X509Certificate certificate) {}

    private final Supplier<List<Bytes>> secrets;
    private final LedgerIdentity identity;
    private final DerivedCertificate own = DerivedCertificate.of(randomSecret());
    private final Set<X509Certificate> accepted = ConcurrentHashMap.newKeySet();
    private final Set<Server> servers = new HashSet<>();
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

    /** Returns why a peer is refused. Empty if it may connect, or was allowed to stay at the last {@link #refresh}. */
    String refusal(X509Certificate peer) {
        return accepted.contains(peer) ? "" : admit(peer);
    }

    /** Synchronized, so that no {@link #refresh} falls between the validation and its record. */
    private synchronized String admit(X509Certificate peer) {
        String refusal = validate(peer);
        if (refusal.isEmpty()) {
            accepted.add(peer);
        }
        return refusal;
    }

    /** Like {@link #refusal(X509Certificate)}, for the peer of an outgoing connection. */
    synchronized String refusal(X509Certificate peer, String address) {
        String refusal = refusal(peer);
        if (refusal.isEmpty()) {
            servers.add(new Server(address, peer));
        }
        return refusal;
    }

    private String validate(X509Certificate peer) {
        return issuers().stream().anyMatch(issuer -> issuer.vouchesFor(peer))
                ? identity.refusal(DerivedCertificate.publicKeyOf(peer), DerivedCertificate.proofOf(peer))
                : "it has no key of this swarm";
    }

    private synchronized List<DerivedCertificate> issuers() {
        var _ = presented();
        return derived;
    }

    /** Checks all peers again. If a certificate is out of date, returns the addresses whose connections may stay open. */
    synchronized Optional<Set<String>> refresh() {
        var _ = presented();
        boolean full = accepted.size() + servers.size() > ACCEPTED_MAX;
        boolean all = full || outdated;
        outdated = false;
        // Signatures are verified again only after a change, because each peer has three.
        boolean refused = accepted.removeIf(peer -> full
                || ((all || !identity.stillAdmits(DerivedCertificate.proofOf(peer)))
                        && !validate(peer).isEmpty()));
        if (!all && !refused) {
            return Optional.empty();
        }
        Set<String> unaffected = servers.stream().map(Server::address).collect(Collectors.toCollection(HashSet::new));
        for (Server server : List.copyOf(servers)) {
            if (all || !accepted.contains(server.certificate())) {
                servers.remove(server);
                unaffected.remove(server.address());
            }
        }
        return Optional.of(unaffected);
    }
}
