package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.Sockets;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.host.store.DiskStore;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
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

            other.leave(0).join();
            Eventually.until(() -> swarm.hasStatus(last, other.self().id(), Status.LEFT));
            store.save();
        }
        try (DiskStore store = DiskStore.open(directory, 1 << 20, Duration.ofDays(1), new Troubles())) {
            assertEquals(List.of(), store.restored().peers());
        }
    }

    @Test
    @Tag("slow")
    void newcomersSayThatALateSeedKeepsThemWaitingAndJoinInTheEnd() {
        try (TestSwarm tree = new TestSwarm("swarm: {topology: hierarchical}")) {
            Node seed = tree.start().node();
            try (ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
                var _ = load.scheduleWithFixedDelay(() -> stall(seed), 0, 100, TimeUnit.MILLISECONDS);
                for (int i = 0; i < 10; i++) {
                    tree.start();
                }
                Eventually.until(() -> tree.agents().stream().anyMatch(SeedsIT::saysThatItWaits));
            }
            tree.awaitMembers();
            Eventually.until(() -> tree.nodes().stream()
                    .allMatch(node -> node.troubles().reason(Trouble.WAITING).isEmpty()));
        }
    }

    private static void stall(Node node) {
        node.execute((_, _) -> {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(800));
                    return true;
                })
                .join();
    }

    private static boolean saysThatItWaits(Sidecar agent) {
        Troubles troubles = agent.node().troubles();
        return !troubles.reason(Trouble.WAITING).isEmpty()
                && troubles.reason(Trouble.SEEDS).isEmpty()
                && CommandRun.at(agent, "doctor").out().contains("is waiting for a busy swarm");
    }
}
