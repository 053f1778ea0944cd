package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.Sockets;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.store.FaultyDisk;
import io.murmur.sidecar.host.store.FaultyDisk.Fault;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.EventLoops;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.security.Keyring;
import io.netty.channel.EventLoopGroup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent acknowledges a write only once its own disk or a lasting peer has saved it. */
class DurabilityTest {
    private final Keyring keyring = Keyring.of("party", List.of(Keyring.generate(new SecureRandom())));
    private final EventLoopGroup loops = EventLoops.of(Sockets.AUTO, 1, "party");
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        FaultyDisk.inject(Fault.NONE);
        nodes.forEach(Node::close);
        var _ = loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    private Node server(String settings) throws Exception {
        return start("store: {dataDir: '%s', interval: 1m, %s}".formatted(directory, settings));
    }

    private Node start(String yaml) throws Exception {
        List<Node> running = nodes.stream().filter(Node::running).toList();
        String seed = running.isEmpty() ? "" : "'" + NodeSwarm.place(running.getFirst()) + "'";
        Config config = TestSwarm.parse("{agent: {bind: '127.0.0.1:0', join: [%s]}, %s}".formatted(seed, yaml));
        Troubles troubles = new Troubles();
        Store store = config.store().dataDir().isEmpty()
                ? new EphemeralStore(1 << 20)
                : FaultyDisk.store(directory, troubles);
        Node node = Node.start(
                config,
                keyring,
                store,
                loops.next(),
                List.of(),
                troubles,
                Admission.OPEN,
                Protocols.BASIC,
                Traces.NONE);
        nodes.add(node);
        Eventually.until(() -> node.view().synchronised());
        return node;
    }

    private static Entry put(Node node, String key) {
        Outcome outcome = node.put(key.getBytes(StandardCharsets.UTF_8), new byte[1], Scope.SWARM)
                .join();
        return assertInstanceOf(Outcome.Written.class, outcome).entry();
    }

    private static String failure(Node node) {
        Throwable cause =
                assertThrows(CompletionException.class, () -> put(node, "key")).getCause();
        return String.valueOf(
                assertInstanceOf(NotPersistedException.class, cause).getMessage());
    }

    @Test
    void aKillLosesNoWriteOfAServerOrItsJob() throws Exception {
        Node server = server("");
        Node job = start("ephemeral: true");
        Entry own = put(server, "own");
        Entry result = put(job, "result");
        job.kill();
        server.kill();

        Node restarted = server("");

        assertEquals(own, restarted.view().state().get(own.key()));
        assertEquals(result, restarted.view().state().get(result.key()));
    }

    @Test
    void withoutAWorkingDiskWritesFailAndSayThatTheyMayTakeEffect() throws Exception {
        Node server = server("");
        Node job = start("ephemeral: true");
        FaultyDisk.inject(Fault.FULL);

        assertEquals(
                "this agent's disk fails (No space left on device),"
                        + " and no lasting peer can take it. The write may still take effect",
                failure(server));
        assertEquals("the lasting peers have no room, or cannot save. The write may still take effect", failure(job));
        server.close();
        assertTrue(server.hasLostWrites());
    }

    @Test
    void aPeerSavesTheWritesOfAnAgentWhoseDiskFails() throws Exception {
        Node server = server("");
        Node peer = start("store: {}");
        FaultyDisk.inject(Fault.FULL);

        Entry entry = put(server, "key");

        Eventually.until(() -> entry.equals(peer.view().state().get(entry.key())));
        assertEquals(1, server.awaitCopies(entry, 2, 300_000_000).join());
        FaultyDisk.inject(Fault.NONE);
        server.close();
        assertFalse(server.hasLostWrites());
    }

    @Test
    void syncIntervalAcknowledgesFromMemory() throws Exception {
        Node server = server("sync: interval");
        FaultyDisk.inject(Fault.FULL);

        Entry entry = put(server, "key");

        assertEquals(entry, server.view().state().get(entry.key()));
    }

    @Test
    void whenFailedRefuseRejectsWritesWhileTheDiskFails() throws Exception {
        Node server = server("whenFailed: refuse");
        assertNull(server.durability().rejection());
        FaultyDisk.inject(Fault.FULL);
        failure(server);

        assertTrue(failure(server).startsWith("The write was rejected"));
    }
}
