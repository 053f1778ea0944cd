package io.murmur.sidecar.feature.watch;

import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import org.jspecify.annotations.Nullable;

/** The JSON documents of watches. */
public final class WatchDocuments {
    private WatchDocuments() {}

    /**
     * A change to an entry or a member.
     *
     * @param change {@code put}, {@code delete} or {@code member}
     * @param entry the entry after the change
     * @param member the member after the change
     * @param delayMillis milliseconds from the write to its arrival at this agent
     * @param ended {@code true} if the key expired rather than being deleted; absent otherwise
     * @param traceparent the W3C trace context of the span that delivered it; absent if it is not traced
     */
    public record ChangeDocument(
            String change,
            @Nullable EntryDocument entry,
            @Nullable MemberDocument member,
            @Nullable Long delayMillis,
            @Nullable Boolean ended,
            @Nullable String traceparent) {}

    /**
     * The watch missed changes.
     *
     * @param reason a human-readable explanation
     */
    public record ResetDocument(String reason) {}
}
