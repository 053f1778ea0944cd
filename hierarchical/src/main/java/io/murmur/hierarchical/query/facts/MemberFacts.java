package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The facts of one agent.
 *
 * @param entries the entries that they were decoded from, in key order
 * @param condition its load and latency, or null if it publishes none
 * @param keys the numbers of the swarm keys that it holds, primary first; empty if it has not published them
 * @param services in the order of their names and ids
 * @param readingsEntry the signed entry with its {@link #readings}, or null if it reports none
 */
public record MemberFacts(
        long owner,
        List<Entry> entries,
        Map<String, String> tags,
        @Nullable AgentCondition condition,
        List<Integer> keys,
        List<ServiceFact> services,
        @Nullable Entry readingsEntry) {
    /** Keeps one agent from filling the answer of a tally. */
    private static final int AUTHORITY_BYTES_MAX = 200;

    /** The facts of an agent that has published none. */
    public static final MemberFacts NONE =
            new MemberFacts(0, List.of(), Collections.emptyMap(), null, List.of(), List.of(), null);

    /** Decodes an agent's entries. If a fact exists in both scopes, the newer entry counts. */
    static MemberFacts of(long owner, List<Entry> entries) {
        SortedMap<String, Entry> byName = new TreeMap<>();
        for (Entry entry : entries) {
            byName.merge(
                    Objects.requireNonNull(FactNames.of(entry)),
                    entry,
                    (one, other) -> one.version() >= other.version() ? one : other);
        }
        Entry tags = byName.remove(FactNames.TAGS);
        Entry condition = byName.remove(FactNames.CONDITION);
        Entry keys = byName.remove(FactNames.KEYS);
        byName.remove(FactNames.AUTHORITY);
        Entry readings = byName.remove(FactNames.READINGS);
        EntryFields fields = tags == null ? null : EntryFields.read(tags.value());
        List<ServiceFact> services = new ArrayList<>();
        byName.forEach((name, entry) -> {
            ServiceFact service = ServiceFact.of(name, entry);
            if (service != null) {
                services.add(service);
            }
        });
        return new MemberFacts(
                owner,
                List.copyOf(entries.stream()
                        .sorted(Comparator.comparing(Entry::key))
                        .toList()),
                fields == null ? Collections.emptyMap() : fields.tags(),
                condition == null ? null : AgentCondition.read(condition),
                keys == null ? List.of() : decodeKeys(keys.value()),
                List.copyOf(services),
                readings);
    }

    /** Returns the values that the agent reports. */
    public Readings readings() {
        return readingsEntry == null ? Readings.NONE : Readings.decode(Bytes.of(readingsEntry.value()));
    }

    /** Returns the text in which the agent says which authorities it trusts; empty if it has published none. */
    public String authority() {
        return entries.stream()
                .filter(entry -> FactNames.AUTHORITY.equals(FactNames.of(entry)))
                .max(Comparator.comparingLong(Entry::version))
                .map(Entry::value)
                .filter(value -> value.length <= AUTHORITY_BYTES_MAX)
                .map(value -> new String(value, StandardCharsets.UTF_8))
                .orElse("");
    }

    /** Returns the value of a {@link FactNames#KEYS} entry. */
    public static Bytes encodeKeys(List<Integer> numbers) {
        RecordWriter to = new RecordWriter();
        numbers.forEach(to::u16);
        return to.toBytes();
    }

    private static List<Integer> decodeKeys(byte[] value) {
        return new RecordReader(Bytes.of(value)).list(value.length / 2, RecordReader::u16);
    }

    long fingerprint() {
        long sum = 0;
        for (Entry entry : entries) {
            sum += entry.hash().prefix();
        }
        return sum;
    }
}
