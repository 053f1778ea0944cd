package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Sockets;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.host.store.StoreException;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeIT {
    private static final int WRITES = 1_500;

    @ParameterizedTest
    @EnumSource(
            value = Sockets.class,
            names = {"AUTO", "NIO"})
    void twoAgentsShareWhatOneWritesAndDeletes(Sockets sockets) throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(sockets)) {
            swarm.join();
            swarm.join();
            swarm.awaitComplete();
            NodeSwarm.put(swarm.nodes().getFirst(), "colour", "blue");
            swarm.awaitEverywhere("colour", "blue");
            swarm.nodes()
                    .getLast()
                    .writes()
                    .delete("colour".getBytes(StandardCharsets.UTF_8), Scope.SWARM, Condition.NONE)
                    .join();
            swarm.awaitEverywhere("colour", null);
        }
    }

    @Test
    void aKilledAgentIsDeclaredDeadAndALeavingOneLeft() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            for (int i = 0; i < 5; i++) {
                swarm.join();
            }
            swarm.awaitComplete();
            Node killed = swarm.nodes().get(1);
            Node left = swarm.nodes().get(2);
            Node observer = swarm.nodes().get(3);
            killed.kill();
            left.leave(0).join();
            left.close();
            Eventually.until(() -> swarm.hasStatus(observer, killed.self().id(), Status.DEAD));
            Eventually.until(() -> swarm.hasStatus(observer, left.self().id(), Status.LEFT));
            NodeSwarm.put(observer, "still", "here");
            swarm.awaitEverywhere("still", "here");
        }
    }

    @Test
    void aBurstOfWritesIsQueuedRatherThanRejected() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node writer = swarm.join();
            Node reader = swarm.join();
            swarm.awaitComplete();
            List<CompletableFuture<Outcome>> writes = writes(writer);
            writes.forEach(write -> assertInstanceOf(Outcome.Written.class, write.join()));
            Eventually.until(() -> reader.view().state().size() == WRITES);
        }
    }

    @Test
    void queuedWritesCompleteWhenTheAgentIsKilled() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node writer = swarm.join();
            swarm.join();
            swarm.awaitComplete();
            List<CompletableFuture<Outcome>> writes = writes(writer);
            writer.kill();
            // no longer than api.writeWait, after which they would time out
            assertTimeout(
                    Duration.ofSeconds(30),
                    () -> Eventually.until(() -> writes.stream().allMatch(CompletableFuture::isDone)));
        }
    }

    /** Submits enough concurrent writes to fill the write queue. */
    private static List<CompletableFuture<Outcome>> writes(Node writer) {
        return IntStream.range(0, WRITES)
                .mapToObj(i -> writer.put(("key" + i).getBytes(StandardCharsets.UTF_8), new byte[40], Scope.SWARM))
                .toList();
    }

    @Test
    void valuesLongerThanADatagramAreFragmented() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            swarm.join();
            swarm.join();
            swarm.awaitComplete();
            String longText = "long ".repeat(3_000);
            NodeSwarm.put(swarm.nodes().getFirst(), "long", longText);
            swarm.awaitEverywhere("long", longText);
        }
    }

    @Test
    void valuesByReferenceReachOthersAndMatchTheirHash() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node writer = swarm.join();
            Node reader = swarm.join();
            swarm.awaitComplete();
            byte[] value = new byte[300_000];
            new Random(5).nextBytes(value);
            Outcome outcome = writer.putLarge(new byte[] {1}, value, Scope.SWARM, Lifetime.FOREVER, Condition.NONE)
                    .join();
            Entry entry = assertInstanceOf(Outcome.Written.class, outcome).entry();
            Eventually.until(() -> reader.view().find(Scope.SWARM, entry.key()) != null);
            Bytes fetched = reader.content(entry).join();
            assertEquals(Bytes.copyOf(value, 0, value.length), fetched);
        }
    }

    @Test
    void aRestartedAgentKeepsItsIdAndEntriesWithAHigherIncarnation(@TempDir Path directory)
            throws InterruptedException, StoreException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node observer = swarm.join();
            Node first = swarm.join(store(directory));
            swarm.awaitComplete();
            NodeSwarm.put(first, "kept", "over the restart");
            first.put("mine".getBytes(StandardCharsets.UTF_8), new byte[] {1}, Scope.AGENT)
                    .join();
            first.close();
            Node second = swarm.join(store(directory));
            assertEquals(first.self().id(), second.self().id());
            assertTrue(second.self().incarnation() > first.self().incarnation());
            assertNotNull(second.view().find(Scope.AGENT, NodeSwarm.place(Scope.AGENT, "mine")));
            assertEquals("over the restart", NodeSwarm.text(second, "kept"));
            Eventually.until(() -> {
                var member = observer.view().roster().find(second.self().id());
                return member != null
                        && member.incarnation() >= second.self().incarnation()
                        && member.address().equals(second.self().address());
            });
        }
    }

    private static DiskStore store(Path directory) throws StoreException {
        return DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles());
    }

    @Test
    void hostileDatagramsAtTheSocketAreCountedAndChangeNothing() throws IOException, InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO);
                DatagramSocket outsider = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Node node = swarm.join();
            swarm.join();
            swarm.awaitComplete();
            Random random = new Random(11);
            for (int i = 0; i < 200; i++) {
                byte[] noise = new byte[1 + random.nextInt(1_400)];
                random.nextBytes(noise);
                noise[0] = (byte) (i % 3);
                send(outsider, node, noise, noise.length);
            }
            byte[] sealed = new byte[2_000];
            Keyring other = Keyring.of("party", List.of(Keyring.generate(new SecureRandom())));
            int foreign = seal(other, sealed, random);
            // repeated, because the flood may have filled the socket's buffer
            Eventually.until(() -> {
                send(outsider, node, sealed, foreign);
                return swarm.count(OpenResult.OTHER_KEY) > 0;
            });
            // the right key but random plaintext, which the kernel must reject
            for (int i = 0; i < 200; i++) {
                send(outsider, node, sealed, seal(swarm.keyring(), sealed, random));
            }
            int length = seal(swarm.keyring(), sealed, random);
            sealed[length - 1] ^= 1;
            Eventually.until(() -> {
                send(outsider, node, sealed, length);
                return swarm.count(OpenResult.FORGED) > 0;
            });
            NodeSwarm.put(node, "after", "the storm");
            swarm.awaitEverywhere("after", "the storm");
            assertEquals(1, node.view().state().size());
        }
    }

    private static int seal(Keyring keyring, byte[] into, Random random) {
        int length = random.nextInt(1_000);
        byte[] plaintext = new byte[Envelope.STAMP_BYTES + 1 + length];
        random.nextBytes(plaintext);
        plaintext[Envelope.STAMP_BYTES] = 1;
        return new Envelope(keyring, new Envelope.Settings(1_200, 1), new SecureRandom(), () -> 0)
                .seal(2, plaintext, Envelope.STAMP_BYTES, length, into);
    }

    private static void send(DatagramSocket from, Node to, byte[] bytes, int length) throws IOException {
        from.send(new DatagramPacket(
                bytes,
                length,
                InetAddress.getLoopbackAddress(),
                to.self().address().port()));
    }
}
