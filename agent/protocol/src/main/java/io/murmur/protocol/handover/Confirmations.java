package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Holding.Subtree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.UploadMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when writes are saved, by this agent's disk or by lasting peers, and confirms what peers ask of it. */
public final class Confirmations {
    /** How long a small write waits for a save. It is shorter than a client's timeout, so that it learns the cause. */
    public static final long TIMEOUT_NANOS = 4_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;
    private final Recipients recipients;
    private final Requests requests;
    private final HandoverResponder responder;
    private final UnsavedWrites unsaved;
    private final List<Confirmation> active = new ArrayList<>();

    private long saves;
    private long turn;
    private long timerNanos = Long.MAX_VALUE;

    public Confirmations(Gossip gossip, Membership membership) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.recipients = new Recipients(gossip, membership);
        this.unsaved = new UnsavedWrites(gossip);
        this.requests = new Requests(gossip, recipients, unsaved);
        this.responder = new HandoverResponder(gossip);
    }

    /** Handles a write of this agent. */
    public void onWritten(Entry entry) {
        if (Recipients.needsLasting(gossip, entry.scope())) {
            unsaved.onWritten(entry);
            schedule(Long.MAX_VALUE);
        }
    }

    /**
     * Waits until some agents have saved entries, or later ones for their keys, with their values and expiries. {@link
     * Confirmed} reports the result, possibly before this call returns. A job counts itself only among several copies.
     */
    public void confirm(long number, List<Entry> entries, int copies, long withinNanos) {
        WriteConfirmation write = new WriteConfirmation(gossip, requests, number, copies, withinNanos, save());
        for (Entry entry : entries) {
            if (copies > 1 || entry.scope() == Scope.AGENT || Holding.outlasts(entry, gossip)) {
                int peers = Math.max(copies - 1, Recipients.needsLasting(gossip, entry.scope()) ? 1 : 0);
                Entry record = local.expiryRecord(entry);
                if (record != null) {
                    write.add(Single.of(record), peers);
                }
                write.add(Single.of(entry), peers);
            }
        }
        start(write);
    }

    /** Likewise waits for one saved copy of everything that this agent has written. */
    public void confirmAll(long number) {
        if (local.isEphemeral()) {
            confirm(number, unsaved.list(), 1, TIMEOUT_NANOS);
            return;
        }
        WriteConfirmation write = new WriteConfirmation(gossip, requests, number, 1, TIMEOUT_NANOS, save());
        for (Scope scope : List.of(Scope.SWARM, Scope.GROUP)) {
            if (local.state().trie().sizeAt(1, scope.half()) > 0) {
                write.add(Subtree.of(local.state(), scope), 0);
            }
        }
        start(write);
    }

    /** Returns whether, since a time, a write of this job has had to wait for its save for more than 20 s. */
    public boolean wasLateSince(long nanos) {
        return unsaved.wasLateSince(nanos);
    }

    /** Prepares a handover, before the agent announces its departure. */
    public Handover prepareHandover(long withinNanos) {
        recipients.refresh();
        return new Handover(gossip, requests, recipients, unsaved, withinNanos);
    }

    /** Starts a handover, after the agent's last write. */
    public void start(Handover handover) {
        handover.addHoldings();
        active.add(handover);
        requests.advance();
        settle();
    }

    /** Peers are asked in a later input, so that the writes of this one share a request, and follow their rumours. */
    private void start(WriteConfirmation write) {
        write.check();
        if (!write.over) {
            active.add(write);
            schedule(write.unconfirmed > 0 ? local.nowNanos() : write.deadlineNanos);
        }
    }

    /** Starts a save and returns its token, or 0 if the agent has no disk. */
    private long save() {
        return local.host().save(++saves) ? saves : 0;
    }

    /** Handles the end of the saves up to a token. */
    public void onSaved(long token, boolean saved) {
        responder.onSaved(token, saved);
        if (!saved) {
            recipients.refresh();
        }
        for (Confirmation confirmation : active) {
            if (confirmation instanceof WriteConfirmation write && !write.over) {
                write.onSaved(token, saved);
            }
        }
        settle();
    }

    public void receive(HandoverMessage message, DatagramReader header, Reply reply) {
        switch (message) {
            case HandoverMessage.Request request -> responder.respond(request, reply, this::save);
            case HandoverMessage.Response response -> {
                gossip.onUploadResponse(response, reply);
                requests.onResponse(response, header);
                settle();
            }
        }
    }

    /** Returns false if the message is malformed. */
    public boolean receive(@Nullable UploadMessage upload, Reply reply) {
        if (upload != null) {
            responder.respond(upload, reply, this::save);
        }
        return upload != null;
    }

    public void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        long dueNanos = Math.max(timerNanos, local.nowNanos()); // a timer may fire early
        timerNanos = Long.MAX_VALUE;
        recipients.refresh();
        if (active.isEmpty() && unsaved.isDue() && !local.lifecycle().leaving()) {
            active.add(unsaved.offer(requests));
        }
        requests.tick(dueNanos);
        settle();
    }

    private void settle() {
        long dueNanos = requests.dueNanos();
        for (Confirmation confirmation : active) {
            confirmation.check();
            dueNanos = confirmation.over ? dueNanos : Math.min(dueNanos, confirmation.deadlineNanos);
        }
        active.removeIf(confirmation -> confirmation.over);
        if (active.isEmpty()) {
            requests.clear();
        }
        if (!active.isEmpty() || (!unsaved.isEmpty() && !local.lifecycle().leaving())) {
            schedule(dueNanos);
        }
    }

    /** Schedules the timer for a time, and at most half a gossip interval ahead. */
    private void schedule(long dueNanos) {
        long atNanos = Math.min(dueNanos, local.nowNanos() + gossip.settings().intervalNanos() / 2);
        if (atNanos < timerNanos) {
            timerNanos = atNanos;
            local.schedule(Math.max(0, atNanos - local.nowNanos()), Timer.token(Timer.HANDOVER, ++turn));
        }
    }
}
