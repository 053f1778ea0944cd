package io.murmur.ledger.link;

import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Forwards the messages of a call, and closes the call at the first one that is rejected. */
public final class GuardedListener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Status rejection;
    private final Function<Q, @Nullable Q> admit;
    private boolean rejected;

    /** Creates a listener. {@code admit} returns the message to forward, or null to reject it. */
    public GuardedListener(
            ServerCall<Q, ?> call, ServerCall.Listener<Q> next, Status rejection, Function<Q, @Nullable Q> admit) {
        super(next);
        this.call = call;
        this.rejection = rejection;
        this.admit = admit;
    }

    @Override
    public void onMessage(Q message) {
        if (rejected) {
            return;
        }
        Q admitted = admit.apply(message);
        if (admitted == null) {
            rejected = true;
            call.close(rejection, new Metadata());
        } else {
            super.onMessage(admitted);
        }
    }

    @Override
    public void onHalfClose() {
        if (!rejected) {
            super.onHalfClose();
        }
    }
}
