package io.murmur.sidecar.host.node;

import java.util.function.BooleanSupplier;

/**
 * A condition on the writes of one request, which the event loop checks as it gives each its version. A write that has
 * waited, as in a pause of this process, would otherwise supersede what its client has since written elsewhere.
 */
public final class WriteLease {
    private static final ScopedValue<BooleanSupplier> HOLDS = ScopedValue.newInstance();

    private WriteLease() {}

    /** Fails a write that was not applied. */
    public static final class Expired extends RuntimeException {
        private static final long serialVersionUID = 1;

        Expired() {
            super(null, null, false, false);
        }
    }

    /** Runs a task, whose thread's writes are applied only while the lease holds. */
    public static <T, X extends Throwable> T during(BooleanSupplier holds, ScopedValue.CallableOp<T, X> task) throws X {
        return ScopedValue.where(HOLDS, holds).call(task);
    }

    static BooleanSupplier ofThread() {
        return HOLDS.orElse(() -> true);
    }
}
