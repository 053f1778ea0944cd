package io.murmur.protocol.handover;

import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Recipients.Recipient;
import java.util.ArrayList;
import java.util.List;

/** Something that waits until peers have saved some holdings. {@link Requests} asks them. */
abstract class Confirmation {
    final long startNanos;
    long deadlineNanos;

    /** When a peer that stays last responded, or else the start. */
    long heardNanos;

    boolean responded;
    boolean refused;
    boolean over;

    /** The number of its tasks that lack a copy. */
    int unconfirmed;

    /** One holding, and the peers that were asked for it. */
    static final class Task {
        final Confirmation owner;
        final Holding holding;
        final List<Recipient> asked = new ArrayList<>(1);
        final List<Recipient> saved = new ArrayList<>(1);
        final List<Recipient> refusers = new ArrayList<>(0);

        /** The number of peers that must save it. */
        int wanted;

        /** When it is sent again, while a peer is requesting it. */
        long dueNanos = Long.MIN_VALUE;

        Task(Confirmation owner, Holding holding) {
            this.owner = owner;
            this.holding = holding;
        }

        void want(int peers) {
            owner.unconfirmed -= isOpen() ? 1 : 0;
            wanted = peers;
            owner.unconfirmed += isOpen() ? 1 : 0;
        }

        void onSaved(Recipient peer) {
            if (isOpen() && !saved.contains(peer)) {
                saved.add(peer);
                owner.unconfirmed -= isOpen() ? 0 : 1;
            }
        }

        boolean isOpen() {
            return saved.size() < wanted;
        }

        /** A seed may be a member under another address, so it cannot be one of several copies. */
        boolean mayAsk(Recipient peer) {
            return !asked.contains(peer)
                    && !saved.contains(peer)
                    && !refusers.contains(peer)
                    && (wanted == 1 || !peer.isSeed());
        }
    }

    Confirmation(long nowNanos, long withinNanos) {
        startNanos = nowNanos;
        heardNanos = nowNanos;
        deadlineNanos = nowNanos + Math.min(withinNanos, Long.MAX_VALUE - Math.max(0, nowNanos));
    }

    /** Returns whether an entry needs no copy any more. */
    abstract boolean isNeedless(Single single);

    /** Handles a task that no peer can take now. Returns whether it is given up, instead of waiting for a new peer. */
    abstract boolean givesUp(Task task);

    /** Handles an entry that a peer has requested. */
    void onLacking(Single single) {}

    /** Ends the wait if it has succeeded or failed. Called after every response and timer. */
    abstract void check();
}
