package io.murmur.sidecar.kv;

import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents about several writes in one request. */
public final class BatchDocuments {
    private BatchDocuments() {}

    /**
     * Several changes, which are all made or none.
     *
     * @param changes 1 to 128 of them, each of another key
     */
    public record ChangesDocument(List<WantedChange> changes) {}

    /**
     * One change: a value for a key, or its deletion.
     *
     * @param key the key as text
     * @param keyBase64 the key in Base64, in place of {@code key}
     * @param value the value as text
     * @param valueBase64 the value in Base64, in place of {@code value}
     * @param delete {@code true} to delete the key, in place of a value
     * @param scope {@code swarm}, {@code group} or {@code agent}; {@code swarm} if it is absent
     * @param writers the only agents that may write the key, as in the parameter of that name
     * @param ttl how long the entry stays, such as {@code 30s}
     * @param lifetime {@code owner} if the entry ends with the agent that writes it
     * @param ifMatch the version that the entry must have now
     * @param ifAbsent {@code true} if there must be no entry now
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
     * The entries that were written together.
     *
     * @param entries in the order of the changes
     */
    public record WrittenDocument(List<EntryDocument> entries) {}

    /**
     * What was deleted.
     *
     * @param deleted how many keys
     * @param more whether there are more of these keys: send the request again
     */
    public record DeletedDocument(int deleted, boolean more) {}
}
