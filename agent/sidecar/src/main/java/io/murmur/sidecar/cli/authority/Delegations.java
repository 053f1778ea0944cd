package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuersDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Signs delegations for running agents, and sends them through the swarm. */
public final class Delegations {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Client client;
    private final Authority authority;
    private final List<Bytes> trusted;
    private final DelegationOptions options;

    /**
     * Prepares to sign for 365 days.
     *
     * @param trusted the public keys whose delegations may be renewed: the authority's, or also its predecessor's
     */
    public Delegations(Client client, Authority authority, List<Bytes> trusted) {
        this(client, authority, trusted, new DelegationOptions());
    }

    Delegations(Client client, Authority authority, List<Bytes> trusted, DelegationOptions options) {
        this.client = client;
        this.authority = authority;
        this.trusted = trusted;
        this.options = options;
    }

    /** Returns the issuers whose delegations are valid. */
    public static IssuersDocument issuers(Client client) {
        return client.get("/v1/issuers", IssuersDocument.class);
    }

    /**
     * Signs a new delegation for each live issuer, on its present terms. One that is not live may be lost.
     *
     * @param warnings receives a line for each issuer that is left out
     */
    public List<DelegationFile> renewAll(Consumer<String> warnings) throws SwarmFileException {
        IssuersDocument listed = issuers(client);
        List<DelegationFile> signed = new ArrayList<>();
        for (IssuerDocument issuer : listed.issuers()) {
            if (issuer.live()) {
                Delegation previous = verified(issuer);
                signed.add(sign(previous.issuer(), previous, listed));
            } else {
                String id = Display.line(issuer.id());
                warnings.accept("issuer " + id + " is not live, and is not renewed. If it will return, run: murmur"
                        + " delegate --member " + id);
            }
        }
        return signed;
    }

    /** Signs a delegation for a member. A new issuer gets the terms of the present ones, if they have one principal. */
    public DelegationFile sign(long member) throws SwarmFileException {
        IssuersDocument listed = issuers(client);
        List<Delegation> present = new ArrayList<>();
        for (IssuerDocument issuer : listed.issuers()) {
            Delegation delegation = verified(issuer);
            if (OwnerKey.idOf(delegation.issuer()) == member) {
                return sign(delegation.issuer(), delegation, listed);
            }
            present.add(delegation);
        }
        Bytes key = Members.key(client, member);
        return present.stream().map(Delegation::principal).distinct().count() == 1
                ? sign(key, present.getFirst(), listed)
                : options.sign(authority, key, null, null, listed.deliverKey());
    }

    private DelegationFile sign(Bytes issuer, Delegation model, IssuersDocument listed) {
        return options.sign(
                authority, issuer, model.principal(), Duration.ofMillis(model.lifetimeMillis()), listed.deliverKey());
    }

    /** An agent that lies must not get a delegation by claiming that it has one. */
    private Delegation verified(IssuerDocument issuer) throws SwarmFileException {
        Delegation delegation = SwarmFile.DELEGATION.parse(issuer.delegation());
        if (trusted.stream().noneMatch(key -> delegation.isSignedBy(key, new VoteSignatures(), new Hasher()))) {
            throw Failure.negative("the delegation of issuer " + Display.line(issuer.id())
                    + " is not signed with this authority's key");
        }
        return delegation;
    }

    /** Sends delegations to their agents, and waits until these list them. Throws a {@link Failure} if one does not. */
    public static void publish(Client client, List<DelegationFile> files, Duration wait) throws InterruptedException {
        for (DelegationFile file : files) {
            var _ = client.post("/v1/delegations", file.text().getBytes(StandardCharsets.UTF_8));
        }
        String advice = "the delegation, which stays published for a week. An issuer needs"
                + " security.passport and store.dataDir; see `murmur health` there";
        await(wait, advice, () -> {
            List<String> listed = issuers(client).issuers().stream()
                    .map(IssuerDocument::delegation)
                    .toList();
            return files.stream()
                    .filter(file -> !listed.contains(SwarmFile.DELEGATION.text(file.delegation())))
                    .map(file -> Encodings.hex(file.issuer()));
        });
    }

    /** Waits until no agent is left that has yet to confirm something. */
    static void await(Duration wait, String what, Supplier<Stream<String>> unconfirmed) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + wait.toNanos();
        while (!wait.isZero()) {
            List<String> missing = unconfirmed.get().toList();
            if (missing.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw Failure.negative(String.join(", ", missing) + " did not confirm " + what);
            }
            Thread.sleep(POLL);
        }
    }
}
