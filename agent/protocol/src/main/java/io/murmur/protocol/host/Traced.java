package io.murmur.protocol.host;

import org.jspecify.annotations.Nullable;

/** An event that ends work for which the kernel has asked its {@link Tracer} for a span. */
public interface Traced {
    /** Returns the ended span, or null if the work was not traced. */
    @Nullable
    WorkSpan span();
}
