package io.murmur.sidecar.host.store;

import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.h2.mvstore.MVMap;
import org.jspecify.annotations.Nullable;

/**
 * The agent's durable voting state. All of it is in memory, and only changes are written to the file, because it
 * includes thousands of closed questions.
 */
final class StoredDecisions implements RecordStore {
    /** Null if there is no disk. */
    private final @Nullable Runnable save;

    private final Runnable onChange;

    // guarded by this
    private final Map<String, byte[]> kept;
    private Map<String, byte[]> changed = new HashMap<>();
    /**
     * By name, the change that a failed {@link #persist} is waiting for. Its retry must not wait for later, unrelated
     * changes.
     */
    private final Map<String, Long> awaited = new HashMap<>();

    private long changes;
    private long written;
    private long durable;

    /**
     * Creates the state of one run.
     *
     * @param restored the records of the previous run
     * @param save requests a save and waits briefly for it
     */
    StoredDecisions(Map<String, byte[]> restored, @Nullable Runnable save, Runnable onChange) {
        this.kept = new HashMap<>(restored);
        this.save = save;
        this.onChange = onChange;
    }

    /** Returns a store without a disk. That is safe for an agent that gets a new identity on every start. */
    static StoredDecisions ephemeral() {
        return new StoredDecisions(Map.of(), null, () -> {});
    }

    @Override
    public synchronized Map<String, Bytes> readAll() {
        Map<String, Bytes> all = new HashMap<>();
        kept.forEach((name, bytes) -> all.put(name, Bytes.of(bytes)));
        return all;
    }

    @Override
    public boolean persist(Map<String, Bytes> wanted) {
        long change = change(wanted);
        if (save == null || isDurable(change)) {
            return true;
        }
        save.run();
        return isDurableOrAwaited(wanted, change);
    }

    private synchronized boolean isDurableOrAwaited(Map<String, Bytes> wanted, long change) {
        if (durable < change) {
            // only names that are in `kept`, which bounds this map
            wanted.keySet().stream().filter(kept::containsKey).forEach(name -> awaited.put(name, change));
        }
        return durable >= change;
    }

    @Override
    public void persistAsync(Map<String, Bytes> wanted) {
        long _ = change(wanted);
    }

    /**
     * Applies changes and returns the change number to wait for. A retry with identical values gets its original
     * number.
     */
    private synchronized long change(Map<String, Bytes> wanted) {
        if (wanted.entrySet().stream().allMatch(this::isUnchanged)) {
            return wanted.keySet().stream()
                    .mapToLong(name -> awaited.getOrDefault(name, changes))
                    .max()
                    .orElse(changes);
        }
        wanted.forEach((name, value) -> {
            awaited.remove(name);
            byte[] bytes = value.toArray();
            if (save != null) {
                changed.put(name, bytes);
            }
            if (bytes.length == 0) {
                kept.remove(name);
            } else {
                kept.put(name, bytes);
            }
        });
        onChange.run();
        return ++changes;
    }

    private boolean isUnchanged(Map.Entry<String, Bytes> wanted) {
        byte[] stored = kept.get(wanted.getKey());
        return Arrays.equals(wanted.getValue().toArray(), stored == null ? new byte[0] : stored);
    }

    private synchronized boolean isDurable(long change) {
        return durable >= change;
    }

    /**
     * Writes the changes since the last call.
     *
     * @param incremental whether that call wrote to the same open file; if not, the entire map is compared
     */
    synchronized void write(MVMap<String, byte[]> map, boolean incremental) {
        if (incremental) {
            changed.forEach((name, bytes) -> {
                if (bytes.length == 0) {
                    map.remove(name);
                } else {
                    map.put(name, bytes);
                }
            });
        } else {
            StoreFile.write(kept, map);
        }
        changed = new HashMap<>();
        written = changes;
    }

    /** Records that everything written so far is durable. */
    synchronized void synced() {
        durable = written;
    }
}
