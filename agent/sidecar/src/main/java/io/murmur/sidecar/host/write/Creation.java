package io.murmur.sidecar.host.write;

import io.murmur.protocol.wire.CreationContext;
import org.jspecify.annotations.Nullable;

/** Supplies a write's trace context. Called on the event loop immediately before the write. */
@FunctionalInterface
public interface Creation {
    /** For writes that are not traced. */
    Creation UNTRACED = nowNanos -> null;

    /** Returns the context, or null if the write is not traced. */
    @Nullable
    CreationContext at(long nowNanos);
}
