package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerTrouble;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The current troubles. Each is raised and cleared by one source, and emits an event when first raised. */
final class TroubleRegistry {
    private final Map<String, LedgerTrouble> present = new ConcurrentHashMap<>();
    private final Consumer<LedgerEvent> events;

    TroubleRegistry(Consumer<LedgerEvent> events) {
        this.events = events;
    }

    void raise(String source, int shard, LedgerTrouble.Cause cause, String message) {
        LedgerTrouble trouble = trouble(cause, shard, message);
        if (present.put(source + shard, trouble) == null) {
            events.accept(new LedgerEvent.Troubled(trouble));
        }
    }

    /** Returns a trouble whose message names its shard. */
    static LedgerTrouble trouble(LedgerTrouble.Cause cause, int shard, String message) {
        return new LedgerTrouble(cause, shard, shard < 0 ? message : "shard " + shard + ": " + message);
    }

    void clear(String source, int shard) {
        present.remove(source + shard);
    }

    void set(boolean troubled, int shard, LedgerTrouble.Cause cause, String message) {
        set(cause.name(), troubled, shard, cause, message);
    }

    void set(String source, boolean troubled, int shard, LedgerTrouble.Cause cause, String message) {
        if (troubled) {
            raise(source, shard, cause, message);
        } else {
            clear(source, shard);
        }
    }

    List<LedgerTrouble> all() {
        return List.copyOf(new TreeMap<>(present).values());
    }

    List<LedgerTrouble> allExcept(String source) {
        Map<String, LedgerTrouble> others = new TreeMap<>(present);
        others.keySet().removeIf(key -> key.startsWith(source));
        return List.copyOf(others.values());
    }
}
