package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What features may do on the gossip port, beside the kernel. Thread-safe; calls on a stopped agent have no effect. */
public final class HostChannel {
    /** The maximum length of a host message's body. */
    public static final int BODY_BYTES_MAX = 1_100;

    /** The lowest kind that a feature may use, up to 255. Lower kinds are greetings. */
    public static final int FEATURE_KIND_MIN = 16;

    /** The first byte of a datagram without an envelope, which an agent that lacks the swarm's key can send. */
    public static final int KEYLESS = 0x45;

    private final Channels channels;
    private final Executor loop;

    /** Creates a facade whose calls run on {@code loop}, which must flush the socket after each task. */
    public HostChannel(Channels channels, Executor loop) {
        this.channels = channels;
        this.loop = loop;
    }

    /**
     * Sends a host message under the swarm's key, which needs no pair key. It may be lost or duplicated.
     */
    public void send(Address to, int kind, Bytes body) {
        checkKind(kind);
        if (body.length() > BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a host message has " + body.length() + " bytes, at most " + BODY_BYTES_MAX + " fit");
        }
        tryExecute(() -> channels.towards(to).forEach(channel -> channel.sendHostMessage(to, kind, body)));
    }

    /** Sets the listener for one kind of host message. */
    public void listen(int kind, Listener listener) {
        checkKind(kind);
        onBoth(channel -> channel.listen(kind, listener));
    }

    /** Sends a datagram that starts with {@link #KEYLESS} as it is, without encryption. */
    public void sendKeyless(Address to, Bytes datagram) {
        tryExecute(() -> channels.towards(to).forEach(channel -> channel.sendKeyless(to, datagram)));
    }

    /**
     * Sets the listener for whole datagrams that start with {@link #KEYLESS}, which anyone can send. It runs as a
     * {@link Listener} does, and returns false for a datagram to be counted as malformed.
     */
    public void listenKeyless(BiPredicate<Address, Bytes> listener) {
        onBoth(channel -> channel.listenKeyless(listener));
    }

    /**
     * Drops the pair keys of the peers that match. Such a peer must greet again, and so pass {@link Admission#check}.
     * The predicate runs on the event loop for every peer, so it must be cheap.
     */
    public void evictIf(Predicate<Credentials> evicted) {
        onBoth(channel -> channel.evictIf(evicted));
    }

    /** Frees all state of the peers that match, and have sent nothing since the last call. They can greet again. */
    public void removeIdle(Predicate<Credentials> gone) {
        onBoth(channel -> channel.removeIdle(gone));
    }

    /** Precedes the next datagram to each peer with a greeting, which presents the agent's current credential. */
    public void greetAgain() {
        onBoth(SecureChannel::greetAgain);
    }

    /** Reports a refusal to the agent's observers. */
    public void refuse(long member, Refusal reason) {
        tryExecute(() -> channels.direct().refuse(member, reason));
    }

    /** Completes with what the peers that have a pair key presented. */
    public CompletableFuture<List<Credentials>> peers() {
        CompletableFuture<List<Credentials>> peers = new CompletableFuture<>();
        return tryExecute(() -> peers.complete(channels.both().stream()
                        .flatMap(channel -> channel.peers().stream())
                        .distinct()
                        .toList()))
                ? peers
                : CompletableFuture.completedFuture(List.of());
    }

    /** Completes with the members that run release 0.8, or that this agent has not heard. */
    public CompletableFuture<List<Member>> outdated(List<Member> members) {
        return CompletableFuture.supplyAsync(
                () -> members.stream()
                        .filter(member -> channels.both().stream().noneMatch(each -> each.isCurrent(member.address())))
                        .toList(),
                loop);
    }

    private void onBoth(Consumer<SecureChannel> action) {
        tryExecute(() -> channels.both().forEach(action));
    }

    private boolean tryExecute(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    private static void checkKind(int kind) {
        if (kind < FEATURE_KIND_MIN || kind > 0xFF) {
            throw new IllegalArgumentException("kind " + kind + " is not in " + FEATURE_KIND_MIN + "..255");
        }
    }

    /** Receives host messages on the event loop. It must not block, and must limit its own rate. */
    @FunctionalInterface
    public interface Listener {
        /** Handles a message. A holder of the swarm's key can spoof its source address. */
        void received(Address from, Bytes body);
    }
}
