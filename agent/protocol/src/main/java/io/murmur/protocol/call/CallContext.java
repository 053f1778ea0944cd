package io.murmur.protocol.call;

import io.murmur.protocol.call.CallMessage.Fragment;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Addressee;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.transfer.Windows;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;

/** What both sides of calls share: the outbox, the timer, and the bounds on memory and traffic. */
final class CallContext {
    static final long SECOND = 1_000_000_000L;
    static final String UNREAD = "its stream was left unread, and memory is short";

    /** Calls have a send budget of their own, so that they take nothing from heartbeats and gossip. */
    private static final int DATAGRAMS_PER_INTERVAL = 8_192;

    private static final long INTERVAL_NANOS = SECOND / 5;

    /** Retries are due at multiples of this, so that many calls share a timer. */
    private static final long TICK_NANOS = SECOND / 20;

    /** A host cannot cancel a timer, so none is set far ahead. */
    private static final long AHEAD_NANOS_MAX = 5 * SECOND;

    private static final long NEVER = Long.MAX_VALUE;

    final AgentContext local;

    /** The transfers to this agent that lack fragments, oldest first. */
    final Set<BodyReceiver> receivers = new LinkedHashSet<>();

    final Windows windows = new Windows();

    private final Queue<Outgoing> outbox = new ArrayDeque<>(2);
    private final long limit;
    private long heldBytes;
    private long partBytes;
    private long interval;
    private int sent;
    private long wakeNanos = NEVER;
    private long lastNumber;

    /** The other end of a call. */
    record Peer(long id, Address address) {}

    private record Outgoing(Peer to, CallMessage message) {}

    CallContext(AgentContext local) {
        this.local = local;
        limit = Math.clamp(local.state().limits().memoryBytesMax() / 2, 8 << 20, 256 << 20);
        lastNumber = secret() >>> 2;
    }

    /** Returns a number that is not 0, that others cannot predict, and that a restarted agent does not repeat. */
    long secret() {
        return SplitMix64.mix(local.nonce() ^ local.nowNanos()) | 1;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /** Returns how long to wait for a peer before asking again. */
    long retryNanos() {
        return local.timeoutNanos(INTERVAL_NANOS);
    }

    /** Returns an agent's status in the roster. One of another group counts as alive. */
    Status status(long agent) {
        Member member = local.roster().find(agent);
        return member == null ? Status.ALIVE : member.status();
    }

    /** Returns whether more bytes fit. Requests get half of the memory, so that they cannot block responses. */
    boolean hasRoom(long bytes, boolean forRequest) {
        return heldBytes + bytes <= (forRequest ? limit / 2 + Math.min(partBytes, limit * 3 / 8) : limit);
    }

    /** Returns whether a stalled stream that holds these bytes must end. One of short parts would free too little. */
    boolean evicts(int bytes) {
        return bytes > 2 * PendingParts.WINDOW && partBytes > limit * 3 / 8;
    }

    /** Counts bytes against the memory of calls. A negative number releases them. */
    void hold(long bytes) {
        heldBytes += bytes;
        assert heldBytes >= 0 : "memory was released twice";
    }

    /** The parts of streams take the other half first, so that stalled readers block no request. */
    void hold(long bytes, boolean ofStream) {
        partBytes += ofStream ? bytes : 0;
        hold(bytes);
    }

    void send(Peer to, CallMessage message) {
        outbox.add(new Outgoing(to, message));
    }

    /** Sends the wanted fragments of a request or response. Returns whether its last fragment was among them. */
    boolean sendFragments(Peer to, Want want, Bytes whole) {
        int fragmentBytes = want.id().fragmentBytes();
        boolean last = false;
        for (long bits = want.bits(); bits != 0; bits &= bits - 1) {
            int index = want.first() + Long.numberOfTrailingZeros(bits);
            int left = whole.length() - index * fragmentBytes;
            if (left > 0) {
                Bytes fragment = whole.part(index * fragmentBytes, Math.min(left, fragmentBytes));
                send(to, new Fragment(want.id(), !want.fromCaller(), whole.length(), index, fragment));
                last |= left <= fragmentBytes;
            }
        }
        return last;
    }

    /** Empties the outbox. Consecutive messages for a peer share datagrams. Those for this agent go to {@code self}. */
    void flush(BiConsumer<Peer, CallMessage> self) {
        windows.request(receivers, local.nowNanos());
        for (Outgoing next = outbox.peek(); next != null; next = outbox.peek()) {
            if (next.to.id == local.id()) {
                self.accept(next.to, outbox.remove().message);
                windows.request(receivers, local.nowNanos());
            } else {
                sendDatagram(next.to);
            }
        }
    }

    private void sendDatagram(Peer to) {
        DatagramWriter datagram = local.open(to.address, Scope.SWARM);
        datagram.write(outbox.remove().message.wrap());
        for (Outgoing next = outbox.peek();
                next != null && next.to.equals(to) && datagram.write(next.message.wrap());
                next = outbox.peek()) {
            outbox.remove();
        }
        long current = local.nowNanos() / INTERVAL_NANOS;
        sent = current == interval ? sent + 1 : 1;
        interval = current;
        if (sent <= DATAGRAMS_PER_INTERVAL) {
            local.sendUnlessSilent(new Addressee(to.id, to.address), datagram);
        } else {
            local.observe(new Event.Throttled());
        }
    }

    /** Makes the timer fire at about this time. */
    void wakeAround(long atNanos) {
        wakeAt(Math.ceilDiv(atNanos, TICK_NANOS) * TICK_NANOS);
    }

    void wakeAt(long atNanos) {
        long nowNanos = local.nowNanos();
        long dueNanos = Math.clamp(atNanos, nowNanos, nowNanos + AHEAD_NANOS_MAX);
        if (dueNanos < wakeNanos) {
            wakeNanos = dueNanos;
            local.schedule(dueNanos - nowNanos, Timer.token(Timer.CALLS, dueNanos));
        }
    }

    /** Handles a timer. Returns the time up to which work is due, which is later if the host is early, or -1. */
    long fire(long turn) {
        if (turn != Timer.turn(wakeNanos)) {
            return -1;
        }
        long dueNanos = Math.max(wakeNanos, local.nowNanos());
        wakeNanos = NEVER;
        return dueNanos;
    }
}
