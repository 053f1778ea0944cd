package io.murmur.hierarchical.query.summary;

import io.murmur.protocol.wire.RecordWriter;

/** The part of a {@link Summary} that depends on its shape. */
public sealed interface Sketch permits Top, Histogram, Distinct {
    /** Returns the relative error of what is derived from this sketch; 0 if that is exact. */
    double error();

    void write(RecordWriter to);
}
