package io.murmur.sidecar.feature.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.kv.EntryDocuments.ProofDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InitSwarm;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.proof.SignedProof;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SignedProofIT {
    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aStrangerVerifiesTheLatestWriteWithoutAnAgent(@TempDir Path folder) throws Exception {
        String file = folder.resolve("balance.proof").toString();
        String authority = "--authority=" + folder.resolve("ada/data/authority.pub");
        try (InitSwarm swarm = new InitSwarm(folder)) {
            swarm.start("ada", Map.of());
            swarm.join("ben", swarm.token());
            swarm.join("cleo", swarm.token());
            assertHas(
                    "absent",
                    swarm.at("ben", "proof", "balance", "--signers=3", "--within=30s", "--out", file)
                            .expect(0));
            for (int value = 95; value <= 100; value++) {
                swarm.at("ben", "put", "balance", "" + value).expect(0);
                assertHas(
                        "present = " + value,
                        swarm.at("ben", "proof", "balance", "--signer=ada,cleo", "--within=30s", "--out", file)
                                .expect(0));
            }
        }
        String value = "--value-file=" + Files.writeString(folder.resolve("value"), "100");
        String report =
                CommandRun.succeed("verify", file, authority, "--signers=2", "--max-age=1h", "--key=balance", value);
        List.of("present = 100\n", " ada\n", " cleo\n", "2 agents signed", "does not prove", "were not checked")
                .forEach(part -> assertHas(part, report));

        assertHas(
                "2 of 3",
                CommandRun.of("verify", file, authority, "--signers=3").expect(1));
        assertHas(
                "another key",
                CommandRun.of("verify", file, authority, "--signers=2", "--key=debt")
                        .expect(1));
        assertHas(
                "this value",
                CommandRun.of("verify", file, authority, "--signers=2", "--value-file", file)
                        .expect(1));
        assertHas("--signers N", CommandRun.of("verify", file, authority).expectError(2));
        assertHas("whom you trust", CommandRun.of("verify", file, "--signers=2").expectError(2));
        assertHas(
                "--signers N",
                CommandRun.of("verify", file, authority, "--max-age=1h").expectError(2));
        Files.write(Path.of(file), new byte[SignedProof.FILE_BYTES_MAX + 1]);
        assertHas(
                "too large",
                CommandRun.of("verify", file, authority, "--signers=1").expect(1));
    }

    @Test
    void anAgentThatLacksEntriesSignsNothing(@TempDir Path folder) throws Exception {
        String out = "--out=" + folder.resolve("balance.proof");
        try (InitSwarm swarm = new InitSwarm(folder)) {
            swarm.start("ada", Map.of());
            swarm.setUp("ben", "join", swarm.token()).expect(0);
            Sidecar ben = swarm.start("ben", Map.of("MURMUR_LIMITS_STATE", "64KiB"));
            swarm.at("ada", "put", "balance", "100").expect(0);
            CommandRun.soon(ben, "get", "balance");
            Eventually.until(() -> ben.node().view().complete());
            for (int i = 0; i < 20; i++) {
                swarm.at("ada", "put", "filler/" + i, "x".repeat(10_000)).expect(0);
            }
            Eventually.until(() -> ben.node().view().isIncomplete());

            for (String key : List.of("debt", "balance")) {
                assertHas(
                        "it lacks entries",
                        swarm.at("ada", "proof", key, "--signer=ben", "--within=2s", out)
                                .expectError(1));
            }
        }
    }

    @Test
    void aSavedUnsignedProofVerifiesAgainstARootOrItsWriter(@TempDir Path folder) throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start();
            CommandRun.soon(agent, "put", "balance", "100");
            String saved = swarm.at(0, "proof", "balance", "--json").expect(0);
            String root = "--root=" + Json.read(saved, ProofDocument.class).root();
            String writer = "--signer=" + agent.node().writer().hex();
            String file = Files.writeString(folder.resolve("saved"), saved, StandardCharsets.UTF_16)
                    .toString();
            swarm.at(0, "put", "unrelated", "1").expect(0);

            assertHas("another root", swarm.at(0, "proof", "balance", root).expect(1));
            assertHas("present = 100", CommandRun.succeed("verify", file, root));
            assertHas("a trusted agent wrote", CommandRun.succeed("verify", file, writer));
            assertHas(
                    "no trusted agent",
                    CommandRun.of("verify", file, "--signer=" + "1".repeat(32)).expect(1));
            assertHas(
                    "nobody signed",
                    CommandRun.of("verify", file, writer, "--max-age=1h").expect(1));
            Files.writeString(Path.of(file), saved.replace("\"100\"", "\"999999\""));
            assertHas(
                    "readable fields differ",
                    CommandRun.of("verify", file, root).expect(1));
        }
    }

    @Test
    void aProofOfAbsencePointsOutAMergingValueOfThatName() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start();
            CommandRun.soon(agent, "counter", "add", "debt", "3");
            CommandRun.soon(agent, "set", "add", "teams", "red");
            CommandRun.soon(agent, "proof", "other", "--signers=1");

            assertHas(
                    "The counter debt exists",
                    swarm.at(0, "proof", "debt", "--signers=1").err());
            assertHas("The set teams exists", swarm.at(0, "proof", "teams").err());
            assertEquals("", swarm.at(0, "proof", "other").err());
        }
    }

    @Test
    void anOwnedKeyNeedsItsWritersAndAllNamedIdentitiesMustSign(@TempDir Path folder) throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Sidecar agent = swarm.start();
            CommandRun.soon(agent, "put", "balance", "100", "--own");
            String saved = CommandRun.soon(agent, "proof", "balance", "--own", "--signers=1", "--json");
            String file = Files.writeString(folder.resolve("saved"), saved).toString();
            String self = agent.node().writer().hex();

            assertHas(
                    "owned  balance",
                    CommandRun.succeed("verify", file, "--signer", self, "--key=balance", "--writers", self));
            assertHas(
                    "another key",
                    CommandRun.of("verify", file, "--signer", self, "--key=balance")
                            .expect(1));
            assertHas(
                    "1 of 2",
                    CommandRun.of("verify", file, "--signer", self + "," + "1".repeat(32))
                            .expect(1));
            assertHas(
                    "--signer",
                    CommandRun.of("verify", file, "--signer", self + ",").expectError(2));
        }
    }

    @Test
    void signersComeFromOtherGroupsIfOneIsTooSmall() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            swarm.startTree(7, "");
            assertTrue(swarm.groups().size() > 1);
            swarm.at(0, "put", "balance", "100").expect(0);
            String file = swarm.at(0, "proof", "balance", "--signers=7", "--within=1m")
                    .expect(0);
            assertEquals(
                    7,
                    SignedProof.parse(Bytes.utf8(file).toArray(), new VoteSignatures())
                            .statements()
                            .size());
        }
    }

    @Test
    void agentsThatLagLieOrStaySilentAreNamedAndReplaced() throws Exception {
        AtomicReference<Consumer<Long>> behaviour = new AtomicReference<>(_ -> {});
        try (TestSwarm swarm = new TestSwarm()) {
            swarm.start();
            Sidecar liar = swarm.start("", new Observer() {
                @Override
                public void event(Event event) {
                    if (event instanceof CallEvent.Received call) {
                        behaviour.get().accept(call.id());
                    }
                }
            });
            swarm.start();
            swarm.awaitMembers();
            Bytes stale = statement(swarm, 1, "balance");
            Bytes otherKey = statement(swarm, 1, "debt");
            swarm.at(0, "put", "balance", "100").expect(0);
            Map<String, Bytes> lies = Map.of(
                    "disagrees: it holds no entry",
                    stale,
                    "does not count: it signed for another key",
                    otherKey,
                    "does not count: it returned another agent's",
                    statement(swarm, 0, "balance"),
                    "does not count: the proof is malformed",
                    stale.part(0, 50));
            var _ = liar.claimCalls(ProofSigner.SERVICE);

            assertNamed(swarm, "did not respond");
            lies.forEach((reason, body) -> {
                behaviour.set(call -> {
                    var _ = liar.node().execute((agent, now) -> agent.calls(now).respond(call, CallOutcome.OK, body));
                });
                assertNamed(swarm, reason);
            });
            String twice = "--signer=" + TestSwarm.name(0) + ","
                    + swarm.node(0).writer().hex();
            assertHas(
                    " of 2 agents",
                    swarm.at(0, "proof", "balance", twice, "--within=500ms").expectError(1));
        }
    }

    private static Bytes statement(TestSwarm swarm, int agent, String key) throws IOException {
        return SwarmFile.PROOF.parse(swarm.at(agent, "proof", key, "--signer=" + TestSwarm.name(agent), "--within=30s")
                .expect(0));
    }

    private static void assertNamed(TestSwarm swarm, String reason) {
        String liar = TestSwarm.name(1);
        Eventually.until(() -> swarm.at(0, "proof", "balance", "--signer=" + liar, "--within=300ms")
                .expectError(1)
                .contains(liar + " " + reason));
        CommandRun replaced = swarm.at(
                0, "proof", "balance", "--signer=" + liar + "," + TestSwarm.name(2), "--signers=1", "--within=30s");
        assertEquals(0, replaced.code(), replaced.err());
        assertHas(liar + " ", replaced.err());
    }

    @Test
    void signingHasARateLimit() throws Exception {
        try (TestSwarm swarm = new TestSwarm()) {
            Node node = swarm.start().node();
            Eventually.until(() -> node.view().stage() == Lifecycle.READY);
            ProofSigner signer =
                    new ProofSigner(node, OwnerKey.generate(new SecureRandom(), new Hasher()), () -> Bytes.NONE);
            List<CallOutcome> outcomes = new CopyOnWriteArrayList<>();
            long startNanos = System.nanoTime();
            for (int i = 0; i < 1_000; i++) {
                signer.serve(
                        new Received(
                                i,
                                1,
                                node.self().address(),
                                "",
                                true,
                                "",
                                "",
                                "",
                                CallMetadata.NONE,
                                1,
                                Bytes.utf8("k")),
                        (outcome, _) -> outcomes.add(outcome));
            }
            long seconds = 2 + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
            Eventually.until(() -> outcomes.size() == 1_000);
            int signed = Collections.frequency(outcomes, CallOutcome.OK);
            assertTrue(
                    signed >= ProofSigner.PER_SECOND && signed <= seconds * ProofSigner.PER_SECOND, signed + " signed");
        }
    }
}
