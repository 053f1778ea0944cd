package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Sockets;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.os.health.Troubles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SeedsIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void membersThatHaveLeftAreNotSavedAsPeers() throws Exception {
        try (NodeSwarm swarm = new NodeSwarm(Sockets.AUTO);
                DiskStore store = DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles())) {
            Node last = swarm.join(store);
            Node other = swarm.join();
            swarm.awaitComplete();
            store.save();

            other.leave().join();
            Eventually.until(() -> swarm.hasStatus(last, other.self().id(), Status.LEFT));
            store.save();
        }
        try (DiskStore store = DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles())) {
            assertEquals(List.of(), store.restored().peers());
        }
    }
}
