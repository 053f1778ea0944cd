package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which passports open the ledger's port. */
class LedgerPortIT {
    private static OwnerKey newKey() {
        return OwnerKey.generate(new SecureRandom(), new Hasher());
    }

    @Test
    void aJobIsAMemberButNoPeerOfTheLedger(@TempDir Path folder) throws Exception {
        OwnerKey root = newKey();
        OwnerKey issuer = newKey();
        OwnerKey peer = newKey();
        Path trusted = folder.resolve("authority.pub");
        SwarmFile.AUTHORITY.replace(trusted, root.publicKey());
        Delegation delegation = new Authority(root, InstantSource.system(), new SecureRandom())
                .delegate(issuer.publicKey(), "blue", Duration.ofDays(1), Duration.ofDays(1));
        String settings = """
                {security: {envelopeMin: 3, admission: passport, authority: '%s', passport: '%s'},
                 store: {dataDir: '%s'}}""".formatted(trusted, folder.resolve("passport"), folder);
        PassportAdmission admission = new PassportAdmission(
                TestSwarm.parse(settings).security(),
                new EphemeralStore(0),
                null,
                new Troubles(),
                InstantSource.system());
        long now = System.currentTimeMillis();
        Credential lasting = Credential.issue(issuer, delegation, peer.publicKey(), "server", List.of(), now);
        Credential job = Credential.issueEphemeral(issuer, delegation, peer.publicKey(), "job", 1, now);

        try (TestSwarm swarm = new TestSwarm()) {
            Node node = swarm.start("security: {envelopeMin: 3}").node();
            LedgerAdmission port = new LedgerAdmission(node, peer, admission, () -> true);
            Bytes tlsKey = Bytes.utf8("a TLS key");
            Bytes seal = port.prove(tlsKey).part(0, OwnerKey.SEAL_BYTES);

            assertEquals("", port.refusal(tlsKey, proof(seal, lasting)));
            assertEquals("its passport is ephemeral", port.refusal(tlsKey, proof(seal, job)));
        }
    }

    private static Bytes proof(Bytes seal, Credential credential) {
        return new RecordWriter().bytes(seal).bytes(credential.encode()).toBytes();
    }
}
