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
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RaftHostIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aProbeDistinguishesAWorkingConnectionFromABrokenOne(@TempDir Path folder) throws IOException {
        int first = LedgerCluster.freePort();
        int second = LedgerCluster.freePort();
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
                LedgerSettings.Pacing.DEFAULT);
        RaftHost host = new RaftHost(
                settings,
                peer(port),
                new SwarmTls(List::of, LedgerIdentity.NONE),
                PeerLinks.service(_ -> new CompletableFuture<>()));
        host.listen();
        return host;
    }
}
