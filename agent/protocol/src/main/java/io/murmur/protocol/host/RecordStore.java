package io.murmur.protocol.host;

import io.murmur.protocol.wire.Bytes;
import java.util.Map;

/** Durable storage for named records, such as an agent's votes and the revocations that it knows. */
public interface RecordStore {
    /** Returns all records, by name. */
    Map<String, Bytes> readAll();

    /**
     * Writes records atomically. {@link Bytes#NONE} deletes a record.
     *
     * @return whether they are durable. If not, the agent must not send messages that depend on them
     */
    boolean persist(Map<String, Bytes> changes);

    /** Writes records without waiting for durability, for data that can be recovered from the swarm. */
    default void persistAsync(Map<String, Bytes> changes) {
        boolean _ = persist(changes);
    }
}
