package io.murmur.sidecar.feature.kv;

import io.murmur.crdt.part.Part;
import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Version;
import io.murmur.sidecar.api.http.Encodings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The JSON documents of discarded values. */
public final class DiscardedDocuments {
    private DiscardedDocuments() {}

    /**
     * The values that an agent discarded after an absence, and can still restore.
     *
     * @param total the number of selected values
     * @param values the first of them, by name
     */
    public record DiscardedDocument(int total, List<DiscardedValueDocument> values) {}

    /**
     * A discarded value.
     *
     * @param name its key, or the name of the owned key, aggregate or value that merges; for an element or a field, a slash and that follow
     * @param kind {@code key}, {@code aggregate}, {@code counter}, {@code set}, {@code map}, {@code maximum} or {@code minimum}
     * @param scope {@code swarm} or {@code group}
     * @param writtenMillis the time of the write, in milliseconds since the Unix epoch
     * @param untilMillis when it is erased, in milliseconds since the Unix epoch
     */
    public record DiscardedValueDocument(String name, String kind, String scope, long writtenMillis, long untilMillis) {
        static DiscardedValueDocument of(Entry entry, long untilMillis) {
            Part part = Part.readKey(entry);
            String plain = AggregateKey.matches(entry.keyBytes()) ? "aggregate" : "key";
            return new DiscardedValueDocument(
                    nameOf(entry),
                    part == null ? plain : Encodings.lower(part.kind()),
                    Encodings.lower(entry.scope()),
                    Version.millis(entry.version()),
                    untilMillis);
        }
    }

    /**
     * The result of restoring or dropping discarded values.
     *
     * @param done the number of values that were restored or dropped
     * @param failed the number that the agent did not accept, which stay saved
     */
    public record DiscardedResultDocument(int done, int failed) {}

    public static String nameOf(Entry entry) {
        Part part = Part.readKey(entry);
        if (part != null) {
            return part.kind().isTagged() ? part.name() + "/" + part.text() : part.name();
        }
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return owned == null
                ? Objects.requireNonNullElse(AggregateKey.DEFINITION.nameIn(entry), entry.keyText())
                : new String(owned.name(), StandardCharsets.UTF_8);
    }
}
