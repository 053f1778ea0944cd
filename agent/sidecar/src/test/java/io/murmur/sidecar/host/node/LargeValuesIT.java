package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.config.Sockets;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.write.Condition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Large values at an agent that has space for only a few. */
class LargeValuesIT {
    private static final int LENGTH = 10_000;

    @Test
    void overwrittenValuesAreSweptToMakeSpace() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node agent =
                    swarm.join(new EphemeralStore(3 * LENGTH)); // the new value is stored before the old one is swept
            write(agent, 0, 0);
            for (int fill = 1; fill < 20; fill++) {
                Entry entry = written(write(agent, 1, fill));
                assertEquals(value(fill), agent.content(entry).join());
            }
            assertEquals(value(0), agent.content(stored(agent, 0)).join());
        }
    }

    @Test
    void referencedValuesAreNeverSwept() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node agent = swarm.join(new EphemeralStore(2 * LENGTH));
            write(agent, 0, 0);
            write(agent, 1, 1);
            assertEquals(new Outcome.Rejected(WriteRejection.FULL), write(agent, 2, 2));
            agent.writes().delete(new byte[] {1}, Scope.SWARM, Condition.NONE).join();
            written(write(agent, 2, 2));
            assertEquals(value(0), agent.content(stored(agent, 0)).join());
        }
    }

    @Test
    void anAgentWithoutRoomServesManyReadsAtOnce() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node writer = swarm.join(new EphemeralStore(100L * LENGTH));
            Node reader = swarm.join(new EphemeralStore(0));
            swarm.awaitComplete();

            List<Entry> entries = IntStream.range(0, 100)
                    .mapToObj(key -> written(write(writer, key, key)))
                    .toList();
            List<CompletableFuture<@Nullable Bytes>> reads =
                    entries.stream().map(reader::content).toList();

            for (int key = 0; key < reads.size(); key++) {
                assertEquals(value(key), reads.get(key).join());
            }
        }
    }

    @Test
    void concurrentWritersLoseNoValue() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            int keys = 8;
            Node agent = swarm.join(new EphemeralStore((keys + 1L) * LENGTH));
            List<CompletableFuture<Void>> writers = new ArrayList<>();
            for (int key = 0; key < keys; key++) {
                int own = key;
                writers.add(CompletableFuture.runAsync(() -> overwrite(agent, own)));
            }
            writers.forEach(CompletableFuture::join);
        }
    }

    /** A write may be rejected while other values are in flight, but an accepted one must be readable. */
    private static void overwrite(Node agent, int key) {
        for (int i = 0; i < 30; i++) {
            int fill = key * 30 + i;
            if (write(agent, key, fill) instanceof Outcome.Written(Entry entry)) {
                assertEquals(value(fill), agent.content(entry).join());
            }
        }
    }

    private static Outcome write(Node agent, int key, int fill) {
        return agent.putLarge(
                        new byte[] {(byte) key}, value(fill).toArray(), Scope.SWARM, Lifetime.FOREVER, Condition.NONE)
                .join();
    }

    private static Entry written(Outcome outcome) {
        return assertInstanceOf(Outcome.Written.class, outcome).entry();
    }

    private static Entry stored(Node agent, int key) {
        Entry entry = agent.view().state().get(Scope.SWARM, new byte[] {(byte) key}, new Hasher());
        return Objects.requireNonNull(entry);
    }

    private static Bytes value(int fill) {
        byte[] value = new byte[LENGTH];
        Arrays.fill(value, (byte) fill);
        value[0] = (byte) (fill >> 8);
        return Bytes.of(value);
    }
}
