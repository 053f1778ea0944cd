package io.murmur.sidecar.feature.kv;

import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of batch writes and bulk deletes. */
public final class BatchDocuments {
    private BatchDocuments() {}

    /**
     * A batch of changes, applied atomically.
     *
     * @param changes 1 to 128 changes, each to a different key
     */
    public record ChangesDocument(List<WantedChange> changes) {}

    /**
     * One change in a batch: a write or a deletion.
     *
     * @param key the key as text
     * @param keyBase64 the key in Base64, instead of {@code key}
     * @param value the value as text
     * @param valueBase64 the value in Base64, instead of {@code value}
     * @param delete {@code true} to delete the key, instead of a value
     * @param scope {@code swarm} (the default), {@code group} or {@code agent}
     * @param writers the only agents that may write the key, as in the parameter of that name
     * @param ttl the time to live of the entry, such as {@code 30s}
     * @param lifetime {@code ephemeral} (formerly {@code owner}) if the entry expires when its writer dies or leaves
     * @param ifMatch the version that the entry must currently have
     * @param ifAbsent {@code true} if the entry must not exist
     */
    public record WantedChange(
            @Nullable String key,
            @Nullable String keyBase64,
            @Nullable String value,
            @Nullable String valueBase64,
            @Nullable Boolean delete,
            @Nullable String scope,
            @Nullable String writers,
            @Nullable String ttl,
            @Nullable String lifetime,
            @Nullable String ifMatch,
            @Nullable Boolean ifAbsent) {}

    /**
     * The entries that a batch wrote.
     *
     * @param entries in the order of the changes
     */
    public record WrittenDocument(List<EntryDocument> entries) {}

    /**
     * The result of a bulk delete.
     *
     * @param deleted the number of keys deleted
     * @param more whether matching keys remain; repeat the request to delete them
     */
    public record DeletedDocument(int deleted, boolean more) {}
}
