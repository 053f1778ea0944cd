package io.murmur.client.ledger;

import io.murmur.client.common.Change;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ledger's keys. A read at any agent reflects every write that was acknowledged earlier. A write is applied at most
 * once, and throws an {@link io.murmur.client.OutcomeUnknownException} if it is unknown whether it was. Immutable and
 * thread-safe.
 */
public final class Ledger {
    private final Connection agent;

    /** Use {@link io.murmur.client.MurmurClient#ledger} instead. */
    public Ledger(Connection agent) {
        this.agent = agent;
    }

    /** Reads a key. Returns empty if it does not exist. */
    public Optional<LedgerKey> get(String key) {
        return Json.optional(agent.send(Request.get("ledger", key).tolerating("not-found")))
                .map(LedgerKey::of);
    }

    /** Writes a value, and returns its version. */
    public long put(String key, byte[] value) {
        return version(Request.put("ledger", key).withBody(value));
    }

    /** Writes a string as UTF-8, and returns its version. */
    public long put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Writes a value if the key still has a version, and returns the new one.
     *
     * @param version 0 if the key must not exist
     * @throws io.murmur.client.VersionConflictException if it has another version
     */
    public long putIfVersion(String key, long version, byte[] value) {
        return version(Request.put("ledger", key)
                .withHeader("If-Match", "\"" + version + "\"")
                .withBody(value));
    }

    /** Writes a string as UTF-8 if the key still has a version. */
    public long putIfVersion(String key, long version, String value) {
        return putIfVersion(key, version, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Deletes a key. Returns false if it did not exist. */
    public boolean delete(String key) {
        return version(Request.delete("ledger", key)) != 0;
    }

    private long version(Request write) {
        return agent.send(write).path("version").asLong();
    }

    /** Adds to the decimal value of a key, which starts at 0. Returns the sum. */
    public long add(String key, long amount) {
        return Long.parseLong(transaction().add(key, amount).commit().getFirst().text());
    }

    /** Starts a transaction. */
    public Transaction transaction() {
        return new Transaction(agent);
    }

    /**
     * Lists keys in order. The stream fetches pages lazily, so it may or may not include concurrent writes.
     *
     * @param prefix the key prefix; empty for all keys
     */
    public Stream<LedgerKey> list(String prefix) {
        return agent.list(firstPage(prefix), "keys").map(LedgerKey::of);
    }

    static Request firstPage(String prefix) {
        return Request.get("ledger").with("prefix", prefix).with("limit", "250");
    }

    /**
     * Watches keys: a snapshot, then each change once, even across reconnects. The changes of one key are in order. Writes
     * that are concurrent with a snapshot of more than one page may be both in it and after it.
     *
     * @param prefix the key prefix; empty for all keys
     */
    public Watch<Change<LedgerKey>> watch(String prefix) {
        return agent.watch(new LedgerChanges(agent, prefix));
    }
}
