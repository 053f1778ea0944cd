package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a service, as its agent publishes it.
 *
 * @param owner the agent's id
 * @param id distinguishes the instances of one agent
 * @param version the version of the entry
 * @param value the entry's {@link EntryFields}, which only the host interprets in full
 */
public record ServiceFact(
        long owner, String name, String id, long version, Bytes value, boolean healthy, Map<String, String> tags) {
    /** Decodes an instance, or returns null if the value is malformed. */
    public static @Nullable ServiceFact of(long owner, String name, String id, long version, Bytes value) {
        EntryFields fields = EntryFields.read(value.toArray());
        return fields == null
                ? null
                : new ServiceFact(
                        owner, name, id, version, value, fields.value("healthy").equals("true"), fields.tags());
    }

    /** Decodes the entry with a {@link FactNames#service} name, or returns null if it is malformed. */
    static @Nullable ServiceFact of(String entryName, Entry entry) {
        String[] parts = entryName.substring(FactNames.SERVICE.length()).split("/", -1);
        return parts.length == 2
                ? of(entry.owner(), parts[0], parts[1], entry.version(), Bytes.of(entry.value()))
                : null;
    }
}
