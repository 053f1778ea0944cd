package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.PendingParts;
import io.murmur.protocol.call.StreamPart;
import io.murmur.sidecar.feature.call.Workers.Attachment;
import io.murmur.sidecar.trust.access.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A call that one of this agent's workers runs. Guarded by the lock of {@link Workers}. */
final class ServedCall {
    final long id;
    final FairShare.Claimant caller;
    final CallSignals signals;
    final long deadlineNanos;

    /** The workers that have had it. All but the last have declined it. */
    final List<Attachment> workers = new ArrayList<>(1);

    /** Retained only while it could go to another worker. */
    @Nullable
    Received request;

    boolean cancelled;
    int parts;

    /** The cost of the parts that have no credit yet. */
    private int unsent;

    private IntConsumer onCredit = _ -> {};
    private @Nullable CompletableFuture<Boolean> room;

    ServedCall(Received call, CallSignals signals, long nowNanos) {
        this.id = call.id();
        CallOrigin origin = CallOrigin.of(call);
        // At a service of others a team counts once, or it could claim a place for each name that it invents.
        String principal = call.service().startsWith(Team.servicePrefix(origin.team())) ? origin.name() : origin.team();
        this.caller = new FairShare.Claimant(call.caller(), principal, call.service(), call.selector());
        this.signals = signals;
        this.deadlineNanos = nowNanos + call.timeoutNanos();
    }

    boolean isWindowFull() {
        return unsent >= PendingParts.WINDOW;
    }

    void add(StreamPart part, IntConsumer listener) {
        parts++;
        unsent += part.cost();
        onCredit = listener;
    }

    /** Completes with true once the worker may send another part, or with false if nobody wants one. */
    CompletableFuture<Boolean> room() {
        if (cancelled || !isWindowFull()) {
            return CompletableFuture.completedFuture(!cancelled);
        }
        if (room == null) {
            room = new CompletableFuture<>();
        }
        return room;
    }

    void credit(int cost) {
        unsent -= cost;
        onCredit.accept(cost);
        if (!isWindowFull()) {
            wake(true);
        }
    }

    void wake(boolean hasRoom) {
        if (room != null) {
            room.complete(hasRoom);
            room = null;
        }
    }
}
