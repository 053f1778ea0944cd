package io.murmur.sim.store;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.wire.Bytes;
import java.util.Map;
import java.util.TreeMap;

/** The voting records of a simulated agent. Every write is immediately durable. */
public final class InMemoryRecordStore implements RecordStore {
    private final Map<String, Bytes> records = new TreeMap<>();

    @Override
    public Map<String, Bytes> readAll() {
        return new TreeMap<>(records);
    }

    @Override
    public boolean persist(Map<String, Bytes> changes) {
        changes.forEach((name, bytes) -> records.compute(name, (_, _) -> bytes.length() == 0 ? null : bytes));
        return true;
    }
}
