package io.murmur.ledger.link;

import java.util.function.Function;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Passes on the messages of a call, and ends the call at the first one that is refused. */
public final class GuardedListener<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private final Status refusal;
    private final Function<Q, @Nullable Q> admit;
    private boolean refused;

    /** Makes a listener whose {@code admit} returns the message to pass on, or null to refuse it. */
    public GuardedListener(
            ServerCall<Q, ?> call, ServerCall.Listener<Q> next, Status refusal, Function<Q, @Nullable Q> admit) {
        super(next);
        this.call = call;
        this.refusal = refusal;
        this.admit = admit;
    }

    @Override
    public void onMessage(Q message) {
        if (refused) {
            return;
        }
        Q admitted = admit.apply(message);
        if (admitted == null) {
            refused = true;
            call.close(refusal, new Metadata());
        } else {
            super.onMessage(admitted);
        }
    }

    @Override
    public void onHalfClose() {
        if (!refused) {
            super.onHalfClose();
        }
    }
}
