package io.murmur.ledger.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.node.LedgerCluster;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("finds a thread by its name")
class RaftHostIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final LedgerSettings.Pacing WITHOUT_ELECTIONS =
            new LedgerSettings.Pacing(Duration.ofMinutes(10), Duration.ofSeconds(5), Duration.ofHours(1), 50);

    @Test
    void aProbeDistinguishesAWorkingConnectionFromABrokenOne(@TempDir Path folder) throws IOException {
        int first = Ports.free();
        int second = Ports.free();
        try (RaftHost host = listen(folder, first)) {
            Charter charter = new Charter("01", 2, 1, List.of(List.of(peer(first), peer(second))));
            host.open(charter, new ReplicaAssignment(0, 0, 0), List.of(), _ -> {});
            assertFalse(host.probe(peer(second)));
            try (RaftHost _ = listen(folder, second)) {
                host.reconnect(peer(second));
                assertTrue(IntStream.range(0, 5).anyMatch(_ -> host.probe(peer(second))));
            }
        }
    }

    @Test
    void aReplicaStopsWhileANewTermTriggersAnEvictionFromItsCache(@TempDir Path folder) throws Exception {
        int port = Ports.free();
        Charter charter = new Charter("01", 1, 2, List.of(List.of(peer(port), peer(Ports.free()))));
        try (RaftHost host = listen(folder, port)) {
            RaftServer.Division replica = host.open(charter, new ReplicaAssignment(0, 0, 0), List.of(), _ -> {})
                    .group()
                    .division();
            RaftLogBase log = (RaftLogBase) replica.getRaftLog();
            Thread evictor = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().matches(peer(port).id() + "@.*-cacheEviction.*"))
                    .findAny()
                    .orElseThrow();
            var stop = new FutureTask<>(() -> {
                replica.close();
                return log.isOpened();
            });

            // The lock is fair, so the stop acquires it before the eviction.
            try (AutoCloseableLock _ = log.writeLock()) {
                Thread stopper = Thread.ofPlatform().daemon().start(stop);
                Eventually.until(() -> awaitsLock(stopper));
                Eventually.until(() -> {
                    startTerm(log);
                    return awaitsLock(evictor) || !evictor.isAlive();
                });
            }

            assertFalse(stop.get());
        }
    }

    private static void startTerm(RaftLog log) {
        var _ = log.appendEntry(LogEntryProto.newBuilder()
                .setTerm(log.getNextIndex() + 1)
                .setIndex(log.getNextIndex())
                .setMetadataEntry(MetadataProto.getDefaultInstance())
                .build());
    }

    private static boolean awaitsLock(Thread thread) {
        return thread.getState() == Thread.State.WAITING
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("writeLock"));
    }

    private static LedgerPeer peer(int port) {
        return new LedgerPeer("a~" + port, "127.0.0.1:" + port);
    }

    private static RaftHost listen(Path folder, int port) throws IOException {
        LedgerCluster.quieten();
        var settings = new LedgerSettings(
                "a",
                "",
                new InetSocketAddress(LOOPBACK, port),
                peer(port).address(),
                folder,
                true,
                new LedgerSettings.Layout(List.of(), 1, 2, 1),
                WITHOUT_ELECTIONS);
        RaftHost host = new RaftHost(
                settings,
                peer(port),
                new SwarmTls(List::of, LedgerIdentity.NONE),
                PeerLinks.service((_, _) -> new CompletableFuture<>()));
        host.listen();
        return host;
    }
}
