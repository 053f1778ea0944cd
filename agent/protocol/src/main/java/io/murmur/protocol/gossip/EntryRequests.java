package io.murmur.protocol.gossip;

import io.murmur.protocol.gossip.RequestPacer.Request;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Message;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Requests the entries that an agent lacks, and reassembles those that arrive in fragments. */
final class EntryRequests {
    /** Fragments are requested from another offering peer after 1/{@value} of an interval without progress. */
    private static final int TIMEOUT_DIVISOR = 4;

    private final AgentContext local;
    private final long intervalNanos;
    private final PendingWants wants = new PendingWants();
    /** Null unless entries have recently arrived in fragments. */
    private @Nullable RequestPacer pacer;

    EntryRequests(AgentContext local, long intervalNanos) {
        this.local = local;
        this.intervalNanos = intervalNanos;
    }

    /**
     * Requests an entry, now or once there is room. Returns false if {@code peersMax} requests for it are pending, or
     * if a limit is reached. Many peers offer an entry at once, and each request would bring a copy.
     */
    boolean request(Reply reply, long key, long version, int peersMax) {
        if (!local.limiter().hasBudget()
                || !wants.open(key, version, peersMax, local.nowNanos(), local.timeoutNanos(intervalNanos / 2))) {
            return false;
        }
        if (pacer != null) {
            Request request = new Request(key, version, reply.to(), reply.reach());
            if (!pacer.hasRoom(request.peer())) {
                return pacer.defer(request);
            }
            pacer.onSent(request, local.nowNanos() + local.timeoutNanos(intervalNanos));
        }
        reply.add(new Message.Want(key, 0));
        return true;
    }

    /** Returns whether an offered entry is being reassembled, and then notes the peer as a source. */
    boolean continues(Message.Offer offer, Reply reply) {
        return pacer != null
                && pacer.fragments()
                        .offered(offer, reply, local.nowNanos(), local.timeoutNanos(intervalNanos / TIMEOUT_DIVISOR));
    }

    /** Handles a fragment, and returns the entry once it is reassembled. */
    Fragments.@Nullable Assembled accept(Message.Fragment fragment, Reply reply) {
        pacer = pacer == null ? new RequestPacer() : pacer;
        Fragments fragments = pacer.fragments();
        if (fragment.offset() == 0 && !fragments.isOpen(fragment.key()) && !fragments.hasRoom(reply.to(), 0, 0)) {
            pacer.defer(new Request(fragment.key(), fragment.version(), reply.to(), reply.reach()));
            return null;
        }
        return fragments.accept(fragment, reply, local.nowNanos());
    }

    /** Sends the waiting requests for which there is room now. */
    void sendWaiting() {
        RequestPacer paced = pacer;
        if (paced == null) {
            return;
        }
        Predicate<Request> missing = request -> !paced.fragments().isOpen(request.key())
                && Repair.isNewer(local.gossipedState(), request.key(), request.version(), 0);
        paced.release(missing, local.nowNanos());
        while (local.limiter().hasBudget()) {
            Request next = paced.poll();
            if (next == null) {
                return;
            }
            if (missing.test(next) && !paced.isSent(next.key())) {
                paced.onSent(next, local.nowNanos() + local.timeoutNanos(intervalNanos));
                local.send(next.peer(), new Message.Want(next.key(), 0), next.reach());
            }
        }
    }

    boolean hasWaiting() {
        return pacer != null && pacer.hasWaiting();
    }

    /** Retries stalled reassemblies. Returns whether anything is still pending. */
    boolean tick() {
        if (pacer != null) {
            pacer.fragments().retryStalled(local, local.timeoutNanos(intervalNanos));
            pacer = pacer.fragments().isIdle(local.nowNanos()) && !pacer.hasWaiting() ? null : pacer;
        }
        return !wants.allExpired(local.nowNanos()) || pacer != null;
    }
}
