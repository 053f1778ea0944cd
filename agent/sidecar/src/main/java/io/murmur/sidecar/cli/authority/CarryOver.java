package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.authority.AuthorityDeletions;
import io.murmur.sidecar.feature.authority.AuthorityDocuments.FormerDocument;
import io.murmur.sidecar.feature.enrol.IssuerDocuments.IssuerDocument;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.DelegationFile;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.authority.SwarmFileException;
import io.murmur.sidecar.trust.security.ProofCheck;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has a new authority sign what its predecessor signed, and publishes it. The agent that lists these things may lie, so
 * each is verified with the predecessor's key first.
 */
final class CarryOver {
    private final Client client;
    private final Bytes former;
    private final Authority successor;
    private final Path votersFile;
    private final Consumer<String> report;
    private final SignatureCheck signatures = new VoteSignatures();
    private final Hasher hasher = new Hasher();

    /** What has been published, and may still be on its way. */
    private final Set<String> sent = new HashSet<>();

    /** @param votersFile receives the last voter set that the authority appointed, for {@code ca found --after} */
    CarryOver(Client client, Bytes former, Authority successor, Path votersFile, Consumer<String> report) {
        this.client = client;
        this.former = former;
        this.successor = successor;
        this.votersFile = votersFile;
        this.report = report;
    }

    /** Carries over what has appeared since the last call. Returns whether there was anything. */
    boolean run() throws IOException, InterruptedException {
        int before = sent.size();
        FormerDocument listed = client.get("/v1/authority/former", FormerDocument.class);
        // Revocations come first, so that no agent is admitted under the new authority without them.
        carry(
                "revocations",
                SwarmFile.REVOCATION,
                listed.revocations(),
                each -> each.isSignedBy(former, signatures, hasher) ? successor.carry(each) : null,
                "/v1/revocations?force=true");
        carry(
                "voter sets and checkpoints",
                SwarmFile.FOUNDING,
                listed.epochs(),
                each -> each.isSignedBy(former, signatures, hasher) ? sign(each.epoch()) : null,
                "/v1/epoch");
        delegate();
        carry(
                "passports",
                SwarmFile.PASSPORT,
                listed.passports(),
                each -> signatures.verify(former, each.subject(hasher), each.signature())
                        ? successor.carry(each)
                        : null,
                "/v1/authority/passports");
        return carryDeletions(Objects.requireNonNullElse(listed.deletions(), List.of())) || sent.size() > before;
    }

    /** An agent that joins later would refuse the predecessor's tombstones, and so never match its peers. */
    private boolean carryDeletions(List<String> listed) {
        List<Entry> tombstones = listed.stream()
                .flatMap(text ->
                        Stream.ofNullable(ProofCheck.entry(HexFormat.of().parseHex(text), hasher)))
                .filter(entry -> AuthorityDeletions.isSealedBy(former, entry))
                .map(entry -> successor.delete(entry.scope(), entry.keyBytes(), entry.version() + 1))
                .toList();
        new OwnedKeyDeleter(client, successor).publish(tombstones);
        return !tombstones.isEmpty();
    }

    /** Saves each voter set before it is published, so that an interruption cannot lose the last one. */
    private SignedEpoch sign(Epoch epoch) throws SwarmFileException {
        SignedEpoch signed = successor.sign(epoch);
        if (epoch.changes() == 0) {
            SwarmFile.FOUNDING.replace(votersFile, signed);
        }
        return signed;
    }

    /** Returns something with the successor's signature, or null unless the predecessor has signed it. */
    @FunctionalInterface
    private interface Signer<T> {
        @Nullable
        T apply(T signed) throws SwarmFileException;
    }

    private <T> void carry(String what, SwarmFile<T> kind, List<String> texts, Signer<T> sign, String route)
            throws SwarmFileException {
        int count = 0;
        for (String text : texts) {
            T signed = sent.contains(text) ? null : sign.apply(kind.parse(text));
            if (signed != null) {
                var _ = client.post(route, kind.text(signed).getBytes(StandardCharsets.UTF_8));
                sent.add(text);
                count++;
            }
        }
        if (count > 0) {
            report.accept(what + " signed again: " + count);
        }
    }

    private void delegate() throws IOException, InterruptedException {
        Delegations delegations = new Delegations(client, successor, List.of(former, successor.publicKey()));
        for (IssuerDocument issuer : formerIssuers()) {
            if (!sent.contains(issuer.delegation())) {
                DelegationFile signed = delegations.sign(HexFormat.fromHexDigitsToLong(issuer.id()));
                Delegations.publish(client, List.of(signed), Duration.ZERO);
                sent.add(issuer.delegation());
                report.accept("delegated to " + Objects.requireNonNullElse(issuer.name(), issuer.id()) + " again");
            }
        }
    }

    /** Returns the live issuers that list a delegation of the predecessor. */
    List<IssuerDocument> formerIssuers() throws SwarmFileException {
        List<IssuerDocument> found = new ArrayList<>();
        for (IssuerDocument issuer : Delegations.issuers(client).issuers()) {
            if (issuer.live()
                    && SwarmFile.DELEGATION.parse(issuer.delegation()).isSignedBy(former, signatures, hasher)) {
                found.add(issuer);
            }
        }
        return found;
    }
}
