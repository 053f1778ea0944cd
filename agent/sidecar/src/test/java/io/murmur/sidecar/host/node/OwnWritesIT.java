package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Sockets;
import io.murmur.protocol.state.Scope;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A writer can read its own write as soon as it is acknowledged. */
class OwnWritesIT {
    private static final int WRITES = 500;

    @Test
    void aWriteIsVisibleBeforeItIsAcknowledged() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node alone = swarm.join();
            assertEquals(texts(), read(writes(alone)));
        }
    }

    @Test
    void aQueuedWriteIsVisibleBeforeItIsAcknowledged() throws InterruptedException {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO)) {
            Node writer = swarm.join();
            swarm.join();
            swarm.awaitComplete();
            assertEquals(texts(), read(writes(writer)));
        }
    }

    private static List<String> texts() {
        return IntStream.range(0, WRITES).mapToObj(Integer::toString).toList();
    }

    /** Writes each key, and reads it back on the acknowledging thread at the time of the acknowledgement. */
    private static List<CompletableFuture<@Nullable String>> writes(Node node) {
        return texts().stream().map(text -> written(node, text)).toList();
    }

    private static CompletableFuture<@Nullable String> written(Node node, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return node.put(bytes, bytes, Scope.SWARM).thenApply(outcome -> NodeSwarm.text(node, text));
    }

    private static List<@Nullable String> read(List<CompletableFuture<@Nullable String>> reads) {
        List<@Nullable String> values = new ArrayList<>();
        reads.forEach(read -> values.add(read.join()));
        return values;
    }
}
