package io.murmur.sidecar.cli.demo;

import io.murmur.disk.TemporaryDirectory;
import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.feature.proof.ProofReport;
import io.murmur.sidecar.feature.proof.ProofSigner;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.proof.KeyClaim;
import io.murmur.sidecar.trust.proof.NotProvedException;
import io.murmur.sidecar.trust.proof.ProofPolicy;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SecretFile;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The demo's last steps. It saves a signed proof, verifies it without an agent, and sees a changed copy refused. */
final class DemoProof {
    private static final int SIGNERS = 3;
    private static final String FORGED = "goodbye";

    private DemoProof() {}

    /** Has the first agents sign, and stops all. */
    static void show(List<Sidecar> agents, String key, Consumer<String> print) throws IOException, NotProvedException {
        SecureRandom random = new SecureRandom();
        OwnerKey authority = OwnerKey.generate(random, new Hasher());
        List<SignedProof> signed = new ArrayList<>();
        for (int i = 0; i < SIGNERS; i++) {
            Sidecar agent = agents.get(i);
            Bytes passport = passport(authority, agent.node(), i);
            signed.add(new ProofSigner(agent.node(), agent.owner(), () -> passport).sign(Bytes.utf8(key)));
        }
        SignedProof proof = new SignedProof(
                signed.getFirst().claim(),
                signed.stream().map(each -> each.statements().getFirst()).toList());
        Path folder = TemporaryDirectory.create("murmur-demo-");
        Path file = Files.writeString(folder.resolve(key + ".proof"), proof.text());
        Path trusted =
                Files.writeString(folder.resolve("authority.pub"), SwarmFile.AUTHORITY.text(authority.publicKey()));
        print.accept("4. Three agents sign a Merkle proof of the value. It is saved, and all agents stop.");
        agents.forEach(Sidecar::close);

        ProofReport report = verify(file, trusted);
        print.accept("   murmur verify " + SecretFile.quoted(file) + " --authority " + SecretFile.quoted(trusted)
                + " --signers " + SIGNERS);
        print.accept("   verified: "
                + report.signers().stream()
                        .map(ProofPolicy.Signer::name)
                        .sorted()
                        .collect(Collectors.joining(", ")) + " held \""
                + Objects.requireNonNull(report.content()).content() + "\", signed by its owner.");
        print.accept("5. Somebody changes the value to \"" + FORGED + "\" in a copy, changed.proof.");
        print.accept("   NOT PROVED: "
                + refusal(
                        Files.writeString(
                                folder.resolve("changed.proof"), forge(proof).text()),
                        trusted) + ".");
    }

    private static Bytes passport(OwnerKey authority, Node node, long serial) {
        long millis = System.currentTimeMillis();
        long hour = Duration.ofHours(1).toMillis();
        Passport unsigned = new Passport(
                node.publicKey(), serial, node.self().name(), "demo", 0, millis - hour, millis + hour, Bytes.NONE);
        return unsigned.signed(authority.sign(unsigned.subject(new Hasher()))).encode();
    }

    private static SignedProof forge(SignedProof proof) {
        KeyClaim claim = proof.claim();
        Entry entry = Objects.requireNonNull(claim.entry());
        Entry changed = Entry.put(
                new Origin(entry.version(), entry.owner(), entry.scope()),
                entry.keyBytes(),
                DevSwarm.bytes(FORGED),
                new Hasher());
        return new SignedProof(
                new KeyClaim(claim.swarm(), claim.key(), false, changed.sealed(entry.seal())), proof.statements());
    }

    private static ProofReport verify(Path file, Path authority) throws IOException, NotProvedException {
        ProofPolicy policy = new ProofPolicy(
                SwarmFile.AUTHORITY.readAll(authority), List.of(), null, SIGNERS, null, null, List.of());
        return ProofReport.of(Files.readAllBytes(file), policy, System.currentTimeMillis(), new VoteSignatures());
    }

    private static String refusal(Path file, Path authority) throws IOException {
        try {
            throw new IllegalStateException("a changed proof was accepted: " + verify(file, authority));
        } catch (NotProvedException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
