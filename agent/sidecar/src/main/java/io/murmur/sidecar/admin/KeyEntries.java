package io.murmur.sidecar.admin;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.node.Observer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the agents of a swarm say about its keys, each in entries that only it can write: the keys that it has, and perhaps a
 * plan for all. The newest plan counts. For any thread.
 */
public final class KeyEntries implements Observer {
    private static final String PLAN = "murmur/keyring";
    private static final String HELD = "murmur/keys";
    private static final long LOOK_MILLIS = 50;

    private final Map<Long, List<Integer>> held = new HashMap<>();
    private final Map<Long, Told> plans = new HashMap<>();
    private final Map<String, Long> versions = new HashMap<>();

    /**
     * A plan as an agent told it.
     *
     * @param owner the id of that agent
     */
    record Told(KeyPlan plan, long version, long owner) {
        private boolean isAfter(@Nullable Told other) {
            return other == null
                    || version > other.version
                    || (version == other.version && Long.compareUnsigned(owner, other.owner) > 0);
        }
    }

    static byte[] planKey(Writer agent) {
        return key(agent, PLAN);
    }

    static byte[] heldKey(Writer agent) {
        return key(agent, HELD);
    }

    private static byte[] key(Writer agent, String name) {
        return OwnedName.of(List.of(agent), name.getBytes(StandardCharsets.UTF_8))
                .key();
    }

    /** Writes the numbers of an agent's keys as the value of its entry. */
    static byte[] encode(List<Integer> numbers) {
        ByteBuffer out = ByteBuffer.allocate(2 * numbers.size());
        numbers.forEach(number -> out.putShort((short) (int) number));
        return out.array();
    }

    private static List<Integer> decode(byte[] value) {
        List<Integer> numbers = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(value);
        while (in.remaining() >= 2) {
            numbers.add(in.getShort() & 0xFFFF);
        }
        return List.copyOf(numbers);
    }

    /** Learns what an agent has restored from its disk. */
    void learn(State restored) {
        restored.forEach(Scope.SWARM, this::learn);
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> learn(written.entry());
            case Event.EntryApplied applied -> learn(applied.entry());
            default -> {}
        }
    }

    private synchronized void learn(Entry entry) {
        OwnedName owned = entry.scope() == Scope.SWARM ? OwnedName.read(entry.keyBytes()) : null;
        if (owned == null || !owned.isReserved() || owned.writers().size() != 1) {
            return;
        }
        String name = new String(owned.name(), StandardCharsets.UTF_8);
        if (!name.equals(HELD) && !name.equals(PLAN)) {
            return;
        }
        // what was restored is read while newer entries may arrive
        long newest = versions.merge(name + entry.owner(), entry.version(), Math::max);
        if (entry.version() < newest) {
            return;
        }
        boolean gone = entry.kind() != Kind.INLINE;
        if (name.equals(HELD)) {
            replace(held, entry.owner(), gone ? null : decode(entry.value()));
        } else {
            KeyPlan plan = gone ? null : KeyPlan.read(entry.value());
            replace(plans, entry.owner(), plan == null ? null : new Told(plan, entry.version(), entry.owner()));
        }
        notifyAll();
    }

    private static <V> void replace(Map<Long, V> said, long agent, @Nullable V value) {
        if (value == null) {
            said.remove(agent);
        } else {
            said.put(agent, value);
        }
    }

    /** Returns the newest plan; null if there is none. */
    synchronized @Nullable Told plan() {
        Told newest = null;
        for (Told told : plans.values()) {
            newest = told.isAfter(newest) ? told : newest;
        }
        return newest;
    }

    /** Returns the numbers of an agent's keys, of which the first seals. Empty if the agent has not said it. */
    synchronized List<Integer> heldBy(long agent) {
        return held.getOrDefault(agent, List.of());
    }

    /** Returns how many agents say that they have such keys. Some of them may be gone. */
    synchronized long count(Predicate<List<Integer>> wanted) {
        return held.values().stream().filter(wanted).count();
    }

    /** Returns how many agents say that they have other keys, without those that {@code known} knows better. */
    synchronized long others(Predicate<List<Integer>> wanted, LongPredicate known) {
        return held.entrySet().stream()
                .filter(said -> !known.test(said.getKey()) && !wanted.test(said.getValue()))
                .count();
    }

    /** Waits until something is so, or too long. Asks after each news, and now and then. */
    synchronized void await(BooleanSupplier done, long millisMax) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
        while (!done.getAsBoolean() && System.nanoTime() < end) {
            wait(LOOK_MILLIS);
        }
    }
}
