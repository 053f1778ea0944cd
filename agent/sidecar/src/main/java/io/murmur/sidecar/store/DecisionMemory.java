package io.murmur.sidecar.store;

import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.h2.mvstore.MVMap;
import org.jspecify.annotations.Nullable;

/**
 * What an agent must not forget of decisions. All of it is in memory. Only what changed is written to the file, since thousands
 * of closed questions are remembered.
 */
final class DecisionMemory implements DecisionStore {
    /** Null if the process is the memory. */
    private final @Nullable Runnable saving;

    // guarded by this
    private final Map<String, byte[]> kept;
    private Map<String, byte[]> changed = new HashMap<>();
    /** The change that a failed {@link #keep} waits for, by name. Its retry must not wait for later changes of others. */
    private final Map<String, Long> awaited = new HashMap<>();

    private long changes;
    private long written;
    private long safe;

    /**
     * The memory of an agent.
     *
     * @param before what was kept in its life before
     * @param saving has the changes saved, and waits a little for that
     */
    DecisionMemory(Map<String, byte[]> before, @Nullable Runnable saving) {
        this.kept = new HashMap<>(before);
        this.saving = saving;
    }

    

    /** The memory of an agent that forgets everything when its process ends: its next life is another agent. */
    static DecisionMemory forOneLife() {
        return new DecisionMemory(Map.of(), null);
    }

    @Override
    public synchronized Map<String, Bytes> kept() {
        Map<String, Bytes> all = new HashMap<>();
        kept.forEach((name, bytes) -> all.put(name, Bytes.of(bytes)));
        return all;
    }

    @Override
    public boolean keep(Map<String, Bytes> wanted) {
        long change = change(wanted);
        if (saving == null || isSafe(change)) {
            return true;
        }
        saving.run();
        return isSafeOrAwaited(wanted, change);
    }

    private synchronized boolean isSafeOrAwaited(Map<String, Bytes> wanted, long change) {
        if (safe < change) {
            // only names that are in `kept`, which bounds this map
            wanted.keySet().stream().filter(kept::containsKey).forEach(name -> awaited.put(name, change));
        }
        return safe >= change;
    }

    @Override
    public void keepSoon(Map<String, Bytes> wanted) {
        long _ = change(wanted);
    }

    /** An agent that could not keep something asks for the very same again, and finds it saved by then. */
    private synchronized long change(Map<String, Bytes> wanted) {
        if (wanted.entrySet().stream().allMatch(this::isKept)) {
            return wanted.keySet().stream()
                    .mapToLong(name -> awaited.getOrDefault(name, changes))
                    .max()
                    .orElse(changes);
        }
        wanted.forEach((name, value) -> {
            awaited.remove(name);
            byte[] bytes = value.toArray();
            if (saving != null) {
                changed.put(name, bytes);
            }
            if (bytes.length == 0) {
                kept.remove(name);
            } else {
                kept.put(name, bytes);
            }
        });
        return ++changes;
    }

    private boolean isKept(Map.Entry<String, Bytes> wanted) {
        byte[] known = kept.get(wanted.getKey());
        return Arrays.equals(wanted.getValue().toArray(), known == null ? new byte[0] : known);
    }

    private synchronized boolean isSafe(long change) {
        return safe >= change;
    }

    /**
     * Writes what changed since the last call.
     *
     * @param isKnown whether that call wrote to the same file; if not, the file is compared as a whole
     */
    synchronized void write(MVMap<String, byte[]> map, boolean isKnown) {
        if (isKnown) {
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

    /** All that was written survives a crash of the machine. */
    synchronized void synced() {
        safe = written;
    }
}
