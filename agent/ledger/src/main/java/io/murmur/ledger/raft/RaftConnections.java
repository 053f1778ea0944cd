package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.placement.LedgerPeer;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Raft's outgoing connections. Each goes to a member's current address instead of the one in its log.
 *
 * <p>The log cannot be corrected first: that needs a quorum, and a quorum needs the addresses. A wrong address is
 * harmless, because {@link RaftGate} rejects messages for another member.
 */
public final class RaftConnections {
    private final PeerProxyMap<?> proxies;
    private final UnaryOperator<LedgerPeer> locate;

    /** The members that Ratis has a connection to, with the address of that connection. */
    private final Map<String, LedgerPeer> connected = new ConcurrentHashMap<>();

    /** Ratis keeps the first address that it learns for an id, and has no hook. So its connection factory is wrapped. */
    @SuppressWarnings("unchecked") // the declared type of the field
    RaftConnections(PeerProxyMap<?> proxies, UnaryOperator<LedgerPeer> locate) {
        this.proxies = proxies;
        this.locate = locate;
        try {
            Field field = PeerProxyMap.class.getDeclaredField("createProxy");
            field.setAccessible(true);
            var factory = (CheckedFunction<RaftPeer, Closeable, IOException>) field.get(proxies);
            CheckedFunction<RaftPeer, Closeable, IOException> redirected = peer -> factory.apply(redirect(peer));
            field.set(proxies, redirected);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported", e);
        }
    }

    private RaftPeer redirect(RaftPeer recorded) {
        LedgerPeer current = locate.apply(ShardGroup.fromRatis(recorded));
        connected.put(current.id(), current);
        return ShardGroup.toRatis(List.of(current)).getFirst();
    }

    /** Closes the connections to members that have moved. Ratis opens new ones on demand. */
    public void closeOutdated() {
        close(peer -> !locate.apply(peer).address().equals(peer.address()));
    }

    /** Closes the connections to all other addresses, including those of learners and former members. */
    public void closeExcept(Set<String> addresses) {
        close(peer -> !addresses.contains(peer.address()));
    }

    private void close(Predicate<LedgerPeer> which) {
        try (ExecutorService executor = LedgerThreads.scope()) {
            for (LedgerPeer peer : List.copyOf(connected.values())) {
                if (which.test(peer)) {
                    connected.remove(peer.id());
                    executor.execute(() -> abort(peer));
                }
            }
        }
    }

    /** Unless it is interrupted, Ratis waits three seconds for open calls, and a leader keeps sending entries. */
    private void abort(LedgerPeer peer) {
        Thread.currentThread().interrupt();
        proxies.resetProxy(RaftPeerId.valueOf(peer.id()));
    }
}
