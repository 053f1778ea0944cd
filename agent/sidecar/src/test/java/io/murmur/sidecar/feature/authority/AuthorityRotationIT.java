package io.murmur.sidecar.feature.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.cli.demo.TreeCheck;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.pair.Credentials;
import io.murmur.sidecar.trust.security.VoteSignatures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real agents replace their key and their authority, driven through the command line. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AuthorityRotationIT {
    private static final List<String> VOTERS = List.of("issuer", "agent-0", "agent-1");

    private final Path folder;

    AuthorityRotationIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    @Tag("slow")
    void aSmallTreeReplacesItsKeyAndAuthorityUnderWrites() throws Exception {
        replaceUnderWrites(5, TestSwarm.TREE);
    }

    /** The property {@code murmur.rotation.agents} sets the size. */
    @Test
    @Tag("campaign")
    void aLargeTreeReplacesItsKeyAndAuthorityUnderWrites() throws Exception {
        replaceUnderWrites(
                Integer.getInteger("murmur.rotation.agents", 30),
                "{swarm: {topology: hierarchical}, tree: {groupMax: 10, groupMin: 3}}");
    }

    private void replaceUnderWrites(int size, String tree) throws Exception {
        try (SecureSwarm swarm = new SecureSwarm(folder, tree)) {
            swarm.enrol(IntStream.range(0, size - 2)
                    .mapToObj(agent -> "agent-" + agent)
                    .toArray(String[]::new));
            swarm.issue("direct");
            Eventually.until(() -> new TreeCheck(swarm.honest()).isSettled());
            swarm.enrol("revoked");
            Sidecar revoked = swarm.agent("revoked");
            String question = appointVotersAndAsk(swarm);
            swarm.revoke();

            Writer writer = new Writer(swarm.honest());
            swarm.at("issuer", "keys", "rotate", "--grace=0s").assertSuccess();
            swarm.rotate("agent-0").assertSuccess();
            // the new authority's permit has reached the issuer
            swarm.at("issuer", "keys", "rotate", "--grace=0s").assertSuccess();
            List<String> written = writer.stop();

            // Even the new keys and a new token do not bring the revoked agent back.
            swarm.leave(swarm.agent("revoked"));
            for (String kind : List.of("key", "pub")) {
                Files.write(swarm.file("revoked", kind), Files.readAllBytes(swarm.file("issuer", kind)));
            }
            swarm.invite("revoked");
            Node back = swarm.restart("revoked").node();
            swarm.enrol("late");
            Eventually.until(() -> back.troubles().reason(Trouble.ENROLMENT).contains("revoked"));
            Eventually.until(() -> swarm.knowsRevocation("late"));

            assertFalse(written.isEmpty());
            for (Sidecar agent : swarm.honest()) {
                Eventually.until(() -> written.stream().allMatch(key -> has(agent.node(), key)));
                assertEquals(
                        List.of(swarm.publicKey("next.pub")),
                        agent.voting().authorities().all());
                assertEquals(1, agent.operations().keys().ring().keyIds().size());
            }
            assertEquals(List.of(), held(revoked.node(), written), "the revoked agent, before its restart");
            assertEquals(List.of(), held(back, written), "the revoked agent, after its restart");
            assertTrue(Set.of("revoked").containsAll(swarm.dead), swarm.dead::toString);
            decideAndVerify(swarm, question);
        }
    }

    /** Returns the id of a question that only the first voter has answered. */
    private static String appointVotersAndAsk(SecureSwarm swarm) throws IOException {
        List<Path> requests = new ArrayList<>();
        for (String voter : VOTERS) {
            requests.add(Files.copy(swarm.file(voter, "request"), swarm.file(voter + ".request")));
        }
        swarm.at("issuer", "found", swarm.authority.found(requests).toString()).assertSuccess();
        String asked = swarm.at("issuer", "propose", "roll out v2", "--until=1h", "--json")
                .assertSuccess();
        String id = new JsonMapper().readTree(asked).get("id").asText();
        swarm.at("issuer", "vote", id, "accept").assertSuccess();
        return id;
    }

    private static void decideAndVerify(SecureSwarm swarm, String question) throws IOException {
        for (String voter : VOTERS.subList(1, VOTERS.size())) {
            swarm.at(voter, "vote", question, "accept").assertSuccess();
        }
        assertEquals(
                SwarmFile.FOUNDING.read(swarm.file("next.key.epoch")),
                swarm.agent("issuer").voting().board().view().currentEpoch());
        String certificate = swarm.file("v2.certificate").toString();
        CommandRun.soon(swarm.agent("late"), "decisions", question, "--out=" + certificate);
        CommandRun.succeed("verify", certificate, "--authority=" + swarm.file("next.pub"));
        assertEquals(
                1,
                CommandRun.of("verify", certificate, "--authority=" + swarm.file("authority.pub"))
                        .code());
    }

    private static List<String> held(Node node, List<String> keys) {
        return keys.stream().filter(key -> has(node, key)).toList();
    }

    private static boolean has(Node node, String key) {
        Hash position = Scope.SWARM.position(key.getBytes(StandardCharsets.UTF_8), new Hasher());
        return node.view().find(Scope.SWARM, position) != null;
    }

    /** Writes through the agents in turn, and fails if one of them rejects a write. */
    private static final class Writer {
        private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        private final List<String> written = new CopyOnWriteArrayList<>();
        private final Future<?> writing;

        Writer(List<Sidecar> agents) {
            writing = thread.scheduleWithFixedDelay(
                    () -> {
                        String key = "write-" + written.size();
                        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
                        Node node = agents.get(written.size() % agents.size()).node();
                        assertInstanceOf(
                                Outcome.Written.class,
                                node.put(bytes, bytes, Scope.SWARM).join());
                        assertEquals("", node.troubles().reason(Trouble.ADMISSION));
                        written.add(key);
                    },
                    0,
                    50,
                    TimeUnit.MILLISECONDS);
        }

        List<String> stop() throws Exception {
            if (!writing.cancel(false)) {
                writing.get();
            }
            thread.close();
            return written;
        }
    }

    @Test
    @Tag("slow")
    void anAgentThatWasOffCatchesUpUntilTheOldKeyIsRetired() throws Exception {
        try (SecureSwarm swarm = new SecureSwarm(folder, "{}")) {
            swarm.enrol("off");
            swarm.leave(swarm.agent("off"));
            assertTrue(swarm.rotate("issuer", "--keep-old").assertSuccess().contains("is still trusted"));
            swarm.restart("off");
            Eventually.until(() -> swarm.agent("issuer").node().view().roster().live() == 2);
            assertTrue(swarm.rotate("issuer").assertSuccess().contains("is retired"));
            assertTrue(swarm.rotate("issuer", "--keep-old").assertSuccess().contains("is retired"));
            assertNull(SwarmFile.CREDENTIAL
                    .read(swarm.file("off", "passport"))
                    .validate(
                            swarm.publicKey("next.pub"),
                            System.currentTimeMillis(),
                            new VoteSignatures(),
                            new Hasher()));

            String oldKey = swarm.authority.keyOption();
            assertTrue(
                    swarm.at("issuer", "revoke", "--member=off", oldKey).err().contains("did not sign"));
            assertTrue(swarm.at("off", "keys", "rotate", oldKey).err().contains("not signed"));
            assertTrue(swarm.at("off", "keys", "rotate").err().contains("--key authority.key"));
            String back = swarm.at(
                            "issuer",
                            "ca",
                            "rotate",
                            "--key=" + swarm.file("next.key"),
                            "--new=" + swarm.file("authority.key"))
                    .err();
            assertTrue(back.contains("is a former authority"), back);
        }
    }

    @Test
    @Tag("campaign")
    void aLostKeyIsReplacedByEditingTheFilesAndARetiredPassportIsRefused() throws Exception {
        try (SecureSwarm swarm = new SecureSwarm(folder, "{}")) {
            swarm.enrol("ada");
            swarm.issue("stuck");
            CommandRun.succeed("ca", "init", "--out=" + swarm.file("next"));
            String[] rotate = {
                "ca",
                "rotate",
                "--former=" + swarm.file("authority.pub"),
                "--new=" + swarm.file("next/authority.key"),
                "--timeout=2s"
            };
            assertTrue(swarm.at("ada", rotate).err().contains("still the current one"));

            String next = Files.readString(swarm.file("next/authority.pub"));
            Files.writeString(swarm.file("stuck", "pub"), next);
            Node stuck = swarm.agent("stuck").node();
            Eventually.until(() -> stuck.troubles().reason(Trouble.AUTHORITY).contains("shares no key"));
            for (String name : List.of("issuer", "ada")) {
                Files.writeString(swarm.file(name, "pub"), next + Files.readString(swarm.file("authority.pub")));
                Eventually.until(
                        () -> swarm.agent(name).voting().authorities().all().size() == 2);
            }
            CommandRun held = swarm.at("ada", rotate);
            assertEquals(1, held.code());
            assertTrue(held.err().contains("stuck without the new key"), held.err());

            // The command refuses to retire the old key until both other agents have renewed.
            String[] forced =
                    Stream.concat(Stream.of(rotate), Stream.of("--force")).toArray(String[]::new);
            Eventually.until(() -> swarm.at("ada", forced).code() == 0);
            Node ada = swarm.agent("ada").node();
            Eventually.until(() -> ada.channel().peers().join().stream()
                    .map(Credentials::id)
                    .toList()
                    .equals(List.of(swarm.agent("issuer").node().self().id())));
            assertTrue(swarm.isAdmitted("ada"));
        }
    }

    @Test
    @Tag("campaign")
    void revocationsAreCarriedOverToAnAuthorityThatStartsOver() throws Exception {
        try (SecureSwarm swarm = new SecureSwarm(folder, "{}")) {
            swarm.enrol("revoked");
            swarm.revoke();
            swarm.leave(swarm.agent("revoked"));
            swarm.leave(swarm.agent("issuer"));
            CommandRun.succeed("ca", "init", "--out=" + swarm.file("next"));
            Files.write(swarm.file("issuer", "pub"), Files.readAllBytes(swarm.file("next/authority.pub")));
            Path key = swarm.file("next/authority.key");
            CommandRun.succeed(
                    "ca",
                    "delegate",
                    "--key=" + key,
                    swarm.file("issuer", "request").toString());
            swarm.restart("issuer");
            Eventually.until(() -> swarm.isAdmitted("issuer"));
            assertFalse(swarm.knowsRevocation("issuer"));

            swarm.at("issuer", "ca", "rotate", "--former=" + swarm.file("authority.pub"), "--new=" + key)
                    .assertSuccess();
            swarm.enrol("late");
            Eventually.until(() -> swarm.knowsRevocation("late"));
        }
    }
}
