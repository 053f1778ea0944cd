package io.murmur.protocol.host;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The services that an agent needs from the program that runs it. Called only while the agent handles an input. */
public interface Host {
    /**
     * Lends a writer for one datagram. The agent returns it with {@link #send}, or discards it by borrowing another.
     */
    DatagramWriter borrowBuffer(Endpoint to);

    /** Sends the datagram last lent. It may be lost, duplicated or reordered without notice. */
    void send(Endpoint to, DatagramWriter datagram);

    /**
     * Schedules one call of the agent with {@code token}. A host with coarse ticks may fire up to half a tick early.
     * Timers cannot be cancelled; the agent ignores stale tokens.
     *
     * @param delayNanos at least 0
     */
    void schedule(long delayNanos, long token);

    /**
     * Returns how long the current input has waited for the agent, since its timer was due or its datagram arrived. A
     * host that cannot tell returns an upper bound.
     */
    default long lagNanos() {
        return 0;
    }

    /**
     * Starts to save the state as it is after this input, with its large values. The host later reports the result with
     * the token, which also stands for all earlier ones. Returns false, and reports nothing, if it has no disk.
     */
    default boolean save(long token) {
        return false;
    }

    /** Returns the content with this hash, or null if it is not stored. The host stores large values. */
    default @Nullable Bytes content(Hash content) {
        return null;
    }

    /** Returns whether the host would store a fetched value of this length. */
    default boolean hasRoom(long bytes) {
        return true;
    }

    /** Notifies the host that a peer relies on its copy of a value. It may evict one that was only read. */
    default void keep(Hash content) {}

    /** Drops the stored values that neither a replicated entry nor the host itself needs. */
    default void evict(Predicate<Hash> referenced) {}

    /** Returns what the next request or response sends a peer's host: at most 12 KiB. It must not call the agent. */
    default Bytes callNote(long peer) {
        return Bytes.NONE;
    }

    /** Takes a peer's {@link #callNote}, before the event of its request or response. */
    default void onCallNote(long peer, Bytes note) {}

    /** Returns whether the sender in the header of every datagram is authentic. */
    default boolean provesSenders() {
        return false;
    }

    /** Returns whether a datagram to an address would have to wait for a new pair key. */
    default boolean needsGreeting(Address peer) {
        return false;
    }

    /**
     * Sends a nonce, which needs no pair key.
     *
     * @param unsolicited whether to use another port than the agent's, so that no NAT mapping lets it pass
     */
    default void dialBack(Address to, long nonce, boolean unsolicited) {}

    /** Signs a statement in the agent's name, whether or not entries are sealed. The result has up to 96 bytes. */
    default Bytes sign(Hash statement) {
        return Bytes.NONE;
    }

    /** Returns whether a signature is the result of {@link #sign} at the agent with this id. */
    default boolean isSigned(Hash statement, long signer, Bytes signature) {
        return false;
    }

    /**
     * Returns a request number that other agents cannot predict. One output of the agent's own generator reveals all
     * others. A host that must be deterministic returns {@code fallback}.
     */
    default long nonce(long fallback) {
        return fallback;
    }

    default Tracer tracer() {
        return Tracer.NONE;
    }

    /** Reports an event. The observer must not call back into the agent. */
    void observe(Event event);

    /**
     * Reports a response to a peer's digest. This is the most frequent event, so a host that only counts it can
     * override this method to avoid the allocation.
     */
    default void digestHandled(int exchange, long peer, Event.Agreement agreement) {
        observe(new Event.DigestHandled(exchange, peer, agreement));
    }

    /** Reports a completed exchange. Can be overridden for the same reason. */
    default void exchanged(int exchange, long peer, Event.Agreement agreement, long durationNanos) {
        observe(new Event.ExchangeCompleted(exchange, peer, agreement, durationNanos));
    }

    /** Reports a gossip round. Can be overridden for the same reason. */
    default void roundStarted(int contacts, int rumours) {
        observe(new Event.RoundStarted(contacts, rumours));
    }
}
