package io.murmur.voting.census;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.census.proof.CensusCertificate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an agent persists: its choices and, for the censuses that it asks, their entries and certificates. */
final class CensusRecords {
    private static final String PREFIX = "census/";
    private static final String CHOICE = PREFIX + "choice/";
    static final String ASKED = PREFIX + "asked/";
    private static final String CERTIFICATE = PREFIX + "certificate/";

    /** A choice outlasts its deadline by a day, in case the clock is set back. */
    private static final long RETAINED_MILLIS = 86_400_000L;

    private static final int CHOICES_MAX = 16_384;
    private static final int CHOICES_PER_ASKER = 2_048;

    private final RecordStore store;
    private final Map<String, Bytes> records = new TreeMap<>();

    private record Choice(int choice, long asker, long endMillis) {
        static Choice read(Bytes bytes) {
            RecordReader from = new RecordReader(bytes);
            return new Choice(from.u8(), from.u64(), from.u64());
        }

        Bytes encode() {
            return new RecordWriter().u8(choice).u64(asker).u64(endMillis).toBytes();
        }
    }

    CensusRecords(RecordStore store) {
        this.store = store;
        store.readAll().forEach((name, bytes) -> {
            if (name.startsWith(PREFIX)) {
                records.put(name, bytes);
            }
        });
    }

    /** Returns the agent's choice in a census, or 0. */
    int choice(Hash census) {
        Bytes stored = records.get(CHOICE + census.hex());
        return stored == null ? 0 : Choice.read(stored).choice;
    }

    /** Persists a choice, and deletes those that have expired. Returns false if it failed, or too many remain. */
    boolean choose(CensusEntry census, int choice, long nowMillis) {
        Map<String, Bytes> changes = new TreeMap<>();
        int all = 0;
        int ofAsker = 0;
        for (Map.Entry<String, Bytes> each : records.entrySet()) {
            Choice earlier = each.getKey().startsWith(CHOICE) ? Choice.read(each.getValue()) : null;
            if (earlier != null && earlier.endMillis < nowMillis - RETAINED_MILLIS) {
                changes.put(each.getKey(), Bytes.NONE);
            } else if (earlier != null) {
                all++;
                ofAsker += earlier.asker == census.asker() ? 1 : 0;
            }
        }
        changes.put(CHOICE + census.id().hex(), new Choice(choice, census.asker(), census.endMillis()).encode());
        return all < CHOICES_MAX && ofAsker < CHOICES_PER_ASKER && persist(changes);
    }

    /** Returns the censuses that this agent has asked. */
    List<CensusEntry> asked(Hasher hasher) {
        return records.entrySet().stream()
                .filter(each -> each.getKey().startsWith(ASKED))
                .flatMap(each -> Stream.ofNullable(CensusEntry.read(each.getValue(), hasher)))
                .toList();
    }

    boolean save(CensusEntry census, @Nullable CensusCertificate certificate) {
        return persist(changes(census.id(), census.encode(), certificate == null ? Bytes.NONE : certificate.encode()));
    }

    void delete(Hash census) {
        Map<String, Bytes> changes = changes(census, Bytes.NONE, Bytes.NONE);
        store.persistAsync(changes);
        records.keySet().removeAll(changes.keySet());
    }

    @Nullable
    CensusCertificate certificate(Hash census) {
        return CensusCertificate.read(records.getOrDefault(CERTIFICATE + census.hex(), Bytes.NONE));
    }

    private static Map<String, Bytes> changes(Hash census, Bytes entry, Bytes certificate) {
        Map<String, Bytes> changes = new TreeMap<>();
        changes.put(ASKED + census.hex(), entry);
        changes.put(CERTIFICATE + census.hex(), certificate);
        return changes;
    }

    private boolean persist(Map<String, Bytes> changes) {
        if (!store.persist(changes)) {
            return false;
        }
        changes.forEach((name, bytes) -> records.compute(name, (_, _) -> bytes.length() == 0 ? null : bytes));
        return true;
    }
}
