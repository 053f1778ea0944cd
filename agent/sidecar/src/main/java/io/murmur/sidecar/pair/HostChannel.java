package io.murmur.sidecar.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** What features may do on the gossip port, beside the kernel. Thread-safe; calls on a stopped agent have no effect. */
public interface HostChannel {
    /** The maximum length of a host message's body. */
    int BODY_BYTES_MAX = 1_100;

    /** The lowest kind that a feature may use, up to 255. Lower kinds are greetings. */
    int FEATURE_KIND_MIN = 16;

    /**
     * Sends a host message under the swarm's key, which needs no pair key. It may be lost or duplicated, and releases
     * before 0.3 drop it.
     */
    void send(Address to, int kind, Bytes body);

    /** Sets the listener for one kind of host message. */
    void listen(int kind, Listener listener);

    /**
     * Drops the pair keys of the peers that match. Such a peer must greet again, and so pass {@link Admission#check}.
     * The predicate runs on the event loop for every peer, so it must be cheap.
     */
    void evictIf(Predicate<Credentials> evicted);

    /** Completes with what the peers that have a pair key presented. */
    CompletableFuture<List<Credentials>> peers();

    /** Receives host messages on the event loop. It must not block, and must limit its own rate. */
    @FunctionalInterface
    interface Listener {
        /** Handles a message. A holder of the swarm's key can spoof its source address. */
        void received(Address from, Bytes body);
    }
}
