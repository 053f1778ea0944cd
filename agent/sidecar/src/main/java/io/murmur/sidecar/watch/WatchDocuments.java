package io.murmur.sidecar.watch;

import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import org.jspecify.annotations.Nullable;

/** The JSON documents about watches. */
public final class WatchDocuments {
    private WatchDocuments() {}

    /**
     * A change of an entry or of a member.
     *
     * @param change {@code put}, {@code delete} or {@code member}
     * @param entry the entry as it is now
     * @param member the member as it is now
     * @param delayMillis milliseconds from the writing of the entry to its arrival at this agent
     * @param ended {@code true} if the key was not deleted but has ended by itself; absent otherwise
     */
    public record ChangeDocument(
            String change,
            @Nullable EntryDocument entry,
            @Nullable MemberDocument member,
            @Nullable Long delayMillis,
            @Nullable Boolean ended) {}

    /**
     * Changes were missed.
     *
     * @param reason one sentence
     */
    public record ResetDocument(String reason) {}
}
