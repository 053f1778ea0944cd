package io.murmur.sidecar.host.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.Siblings;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.counter.AddOutcome;
import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.host.store.StoreException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Applies one client's steps to a swarm and to plain maps, and compares the two. The client lets the agents converge
 * before it turns to another, so each read has one right answer.
 */
final class ApiModel {
    static final List<String> KEYS = List.of("a", "b");

    /** The expiry timer batches keys that are due within this time. */
    private static final long EXPIRY_LAG_MILLIS = 10;

    sealed interface Step {}

    record Put(String key, int value, long ttlMillis) implements Step {}

    record Delete(String key) implements Step {}

    record Add(String counter, long amount) implements Step {}

    record Change(ValueChange change) implements Step {}

    /** A step of its own, because a read makes the agent write its coalesced additions. */
    record Read() implements Step {}

    record Pass(long millis) implements Step {}

    /** Turns the client to an agent, and starts it if it is stopped. */
    record Use(int agent) implements Step {}

    /** Stops an agent, unless the client uses it. */
    record Stop(int agent) implements Step {}

    /** Restarts the client's agent, or all running ones, perhaps before the last writes have spread. */
    record Restart(boolean all, long downMillis) implements Step {}

    private record Value(String text, long expiryMillis) {}

    private final Map<String, Value> entries = new HashMap<>();
    private final Map<String, ValueKind> kinds = new TreeMap<>();

    /** Counters, maxima and minima. */
    private final Map<String, Long> numbers = new TreeMap<>();

    /** Maps, and sets as maps with empty values. */
    private final Map<String, Map<String, Bytes>> collections = new TreeMap<>();

    private final ModelledSwarm swarm;
    private int used;

    ApiModel(ModelledSwarm swarm) {
        this.swarm = swarm;
    }

    void take(Step step) throws StoreException {
        switch (step) {
            case Put(String key, int value, long ttl) -> {
                write(key, new EntryDraft.Value(bytes("v" + value)), ttl);
                entries.put(key, new Value("v" + value, ttl == 0 ? Long.MAX_VALUE : swarm.wallMillis() + ttl));
            }
            case Delete(String key) -> {
                write(key, new EntryDraft.Deletion(), 0);
                entries.remove(key);
            }
            case Add(String counter, long amount) -> add(counter, amount);
            case Change(ValueChange change) -> change(change);
            case Read() -> compare(used);
            case Pass(long millis) -> swarm.pass(millis);
            case Use(int agent) -> use(agent % swarm.size());
            case Stop(int agent) -> {
                if (agent != used && swarm.running().contains(agent)) {
                    swarm.stop(agent);
                }
            }
            case Restart(boolean all, long down) -> restart(all ? swarm.running() : List.of(used), down);
        }
    }

    private void use(int agent) throws StoreException {
        if (!swarm.running().contains(agent)) {
            swarm.start(agent);
        }
        used = agent;
        compareAll();
    }

    private void restart(List<Integer> agents, long downMillis) throws StoreException {
        for (int agent : agents) {
            swarm.stop(agent);
        }
        swarm.pass(downMillis);
        for (int agent : agents) {
            swarm.start(agent);
        }
        compareAll();
    }

    private void write(String key, EntryDraft.Content content, long ttlMillis) {
        EntryDraft draft = new EntryDraft(bytes(key), content, Scope.SWARM, new Lifetime(ttlMillis, false));
        assertInstanceOf(Outcome.Written.class, swarm.call(used, (agent, now) -> agent.write(now, draft)));
    }

    private void add(String name, long amount) {
        AddOutcome outcome =
                swarm.call(used, (agent, now) -> MergingValues.of(agent).add(agent, now, name, amount, null));
        ValueKind kind = kinds.computeIfAbsent(name, _ -> ValueKind.COUNTER);
        if (kind == ValueKind.COUNTER) {
            assertEquals(
                    numbers.merge(name, amount, Long::sum),
                    assertInstanceOf(AddOutcome.Added.class, outcome)
                            .total()
                            .sum()
                            .longValueExact());
        } else {
            assertEquals(new AddOutcome.WrongKind(kind), outcome);
        }
    }

    private void change(ValueChange change) {
        String name = change.name();
        ChangeOutcome outcome = apply(change);
        ValueKind kind = kinds.computeIfAbsent(name, _ -> change.kind());
        if (kind != change.kind()) {
            assertEquals(new ChangeOutcome.WrongKind(kind), outcome);
            return;
        }
        assertEquals(expect(change), outcome.getClass());
        collections.values().removeIf(Map::isEmpty);
        if (!numbers.containsKey(name) && !collections.containsKey(name)) {
            kinds.remove(name);
        }
    }

    private ChangeOutcome apply(ValueChange change) {
        return swarm.call(used, (agent, now) -> MergingValues.of(agent).apply(agent, now, change));
    }

    /** Changes the model, and returns the outcome that the agent must report. */
    private Class<? extends ChangeOutcome> expect(ValueChange change) {
        Map<String, Bytes> fields = collections.computeIfAbsent(change.name(), _ -> new TreeMap<>());
        return switch (change) {
            case ValueChange.PutAll _ -> throw new AssertionError("the model writes no batches");
            case ValueChange.Put put -> {
                fields.put(put.element(), put.value());
                yield ChangeOutcome.Written.class;
            }
            case ValueChange.Remove remove ->
                fields.remove(remove.element()) == null ? ChangeOutcome.Absent.class : ChangeOutcome.Written.class;
            case ValueChange.DeleteCounter(String name) ->
                numbers.remove(name) == null ? ChangeOutcome.Absent.class : ChangeOutcome.Written.class;
            case ValueChange.Offer(ValueKind kind, String name, long number) -> {
                Long old = numbers.get(name);
                Long next = numbers.merge(name, number, kind == ValueKind.MAXIMUM ? Math::max : Math::min);
                yield next.equals(old) ? ChangeOutcome.Unchanged.class : ChangeOutcome.Written.class;
            }
        };
    }

    private void compareAll() {
        swarm.converge();
        swarm.running().forEach(this::compare);
    }

    private void compare(int index) {
        Agent agent = swarm.flushed(index);
        for (String key : KEYS) {
            Value value = entries.getOrDefault(key, new Value("", 0));
            long overdue = swarm.wallMillis() - value.expiryMillis();
            if (overdue < 0 || overdue > EXPIRY_LAG_MILLIS) {
                assertEquals(overdue < 0 ? List.of(value) : List.of(), read(agent, key), key + " at agent " + index);
            }
        }
        Map<String, Object> expected = new TreeMap<>();
        numbers.forEach((name, number) -> expected.put(kinds.get(name) + " " + name, number));
        collections.forEach((name, fields) -> expected.put(kinds.get(name) + " " + name, fields));
        Map<String, Object> actual = new TreeMap<>();
        Parts parts = MergingValues.of(agent).parts();
        for (ValueKind kind : ValueKind.values()) {
            parts.names(kind, null, Integer.MAX_VALUE)
                    .forEach(name -> actual.put(kind + " " + name, read(parts, kind, name)));
        }
        assertEquals(expected, actual, "at agent " + index);
    }

    private static List<Value> read(Agent agent, String key) {
        Entry entry = agent.state().get(Scope.SWARM, key.getBytes(UTF_8), agent.hasher());
        if (entry == null || entry.isTombstone() || agent.expiries().isExpired(entry)) {
            return List.of();
        }
        long expiry = agent.expiries().expiryMillis(entry);
        return List.of(new Value(new String(entry.value(), UTF_8), expiry == 0 ? Long.MAX_VALUE : expiry));
    }

    private static Object read(Parts parts, ValueKind kind, String name) {
        if (kind == ValueKind.COUNTER) {
            return Counter.read(parts, name).total().sum().longValueExact();
        }
        if (kind.isExtreme()) {
            return Objects.requireNonNull(parts.extreme(kind, name)).number();
        }
        Map<String, Bytes> fields = new TreeMap<>();
        for (List<Part> element : parts.page(kind, name, null, Integer.MAX_VALUE)) {
            List<Part> current = Siblings.of(element).current();
            assertEquals(1, current.size(), "one client's writes are never concurrent");
            fields.put(current.getFirst().text(), current.getFirst().value());
        }
        return fields;
    }

    static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(UTF_8));
    }
}
