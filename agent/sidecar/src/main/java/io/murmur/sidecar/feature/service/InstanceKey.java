package io.murmur.sidecar.feature.service;

import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Encodings;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Identifies an instance among those of its service. Ordered as {@link InstanceRow#ORDER}, so it is also a cursor. */
record InstanceKey(long owner, String id) implements Comparable<InstanceKey> {
    /** Precedes every instance. */
    static final InstanceKey START = new InstanceKey(0, "");

    static InstanceKey of(Instance instance) {
        return new InstanceKey(instance.owner(), instance.spec().effectiveId());
    }

    /** Parses a {@link #cursor}; null is the start. */
    static InstanceKey parse(@Nullable String cursor) throws ApiException {
        if (cursor == null) {
            return START;
        }
        String[] parts = cursor.split("\\.", -1);
        OptionalLong owner = GatherParameters.id(parts[0]);
        if (parts.length != 2 || owner.isEmpty() || !ServiceIndex.isName(parts[1])) {
            throw ApiException.badRequest("after must be the `next` value of the previous page");
        }
        return new InstanceKey(owner.getAsLong(), parts[1]);
    }

    String cursor() {
        return Encodings.hex(owner) + "." + id;
    }

    @Override
    public int compareTo(InstanceKey other) {
        return owner == other.owner ? id.compareTo(other.id) : Long.compareUnsigned(owner, other.owner);
    }
}
