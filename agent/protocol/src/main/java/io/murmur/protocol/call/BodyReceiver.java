package io.murmur.protocol.call;

import io.murmur.protocol.call.CallContext.Peer;
import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.call.CallMessage.Fragment;
import io.murmur.protocol.call.CallMessage.Want;
import io.murmur.protocol.transfer.Reassembly;
import io.murmur.protocol.transfer.Transfer;
import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** Receives one request or response of several fragments. */
final class BodyReceiver extends Transfer {
    /** The fragments that a sender sends unasked, as bits. A short body then takes one round trip. */
    static final long UNASKED = 0b1111;

    private static final int BACKOFF_MAX = 3;

    private final CallContext context;
    private final Peer from;
    private final CallId id;
    private final boolean atCaller;

    /** Starts with the first fragment to arrive, which the caller must then {@link #accept}. */
    BodyReceiver(CallContext context, Peer from, Fragment fragment) {
        super(new Reassembly(fragment.total(), fragment.id().fragmentBytes()), 1);
        this.context = context;
        this.from = from;
        this.id = fragment.id();
        this.atCaller = !fragment.fromCaller();
        use(context.windows, from.address());
        expect(Long.bitCount(UNASKED), context.local.nowNanos());
        context.receivers.add(this);
        context.hold(fragment.total());
    }

    /** Returns the whole once this fragment completes it. The caller must then {@link #close} the transfer. */
    @Nullable
    Bytes accept(Fragment fragment) {
        boolean isNew = fragment.total() == assembly.total()
                && accept(fragment.index() * id.fragmentBytes(), fragment.bytes(), context.local.nowNanos());
        scheduleTick();
        return isNew && assembly.isComplete() ? assembly.bytes() : null;
    }

    @Override
    protected void send(int first, long bits) {
        context.send(from, new Want(id, atCaller, first, bits));
        scheduleTick();
    }

    void close() {
        context.receivers.remove(this);
        context.hold(-assembly.total());
    }

    void tick(long nowNanos) {
        var _ = expire(nowNanos, timeoutNanos());
        scheduleTick();
    }

    private void scheduleTick() {
        if (isAwaiting()) {
            context.wakeAround(dueNanos(timeoutNanos()));
        }
    }

    private long timeoutNanos() {
        return context.retryNanos() << Math.min(timeouts, BACKOFF_MAX);
    }
}
