package io.murmur.sidecar.admin;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.publish.PublishedIndex;
import io.murmur.sidecar.publish.PublishedIndex.Item;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The key rotation entries of all agents: the key numbers that each has, and the plans that some have issued. Thread-safe. */
public final class KeyEntries implements Observer {
    static final String PLAN = OwnedName.RESERVED + "keyring";
    static final String HELD = OwnedName.RESERVED + "keys";

    private static final long POLL_MILLIS = 50;
    private static final Comparator<Item<KeyPlan>> BY_AGE =
            Comparator.<Item<KeyPlan>>comparingLong(Item::version).thenComparing(Item::owner, Long::compareUnsigned);

    private final PublishedIndex<List<Integer>> held =
            new PublishedIndex<>(HELD::equals, (_, entry) -> decode(entry.value()), (_, _, _) -> wake());
    private final PublishedIndex<KeyPlan> plans =
            new PublishedIndex<>(PLAN::equals, (_, entry) -> KeyPlan.read(entry.value()), (_, _, _) -> {});

    static Bytes encode(List<Integer> numbers) {
        ByteBuffer out = ByteBuffer.allocate(2 * numbers.size());
        numbers.forEach(number -> out.putShort((short) (int) number));
        return Bytes.of(out.array());
    }

    private static List<Integer> decode(byte[] value) {
        List<Integer> numbers = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(value);
        while (in.remaining() >= 2) {
            numbers.add(in.getShort() & 0xFFFF);
        }
        return List.copyOf(numbers);
    }

    void restore(State state) {
        held.restore(state);
        plans.restore(state);
    }

    @Override
    public void event(Event event) {
        held.event(event);
        plans.event(event);
    }

    /** Returns the newest plan, or null if there is none. */
    @Nullable
    KeyPlan plan() {
        return plans.items().max(BY_AGE).map(Item::value).orElse(null);
    }

    /** Returns an agent's key numbers, primary first. Empty if it has not published them. */
    List<Integer> heldBy(long agent) {
        Item<List<Integer>> item = held.get(agent, HELD);
        return item == null ? List.of() : item.value();
    }

    /** Counts the selected agents whose published keys match. Some of them may be dead. */
    long count(LongPredicate agents, Predicate<List<Integer>> keys) {
        return held.items()
                .filter(item -> agents.test(item.owner()) && keys.test(item.value()))
                .count();
    }

    /** Waits until a condition holds, or until the timeout. Polls as well, because membership changes do not wake it. */
    synchronized void await(BooleanSupplier done, long timeoutMillis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        while (!done.getAsBoolean() && System.nanoTime() < deadline) {
            wait(POLL_MILLIS);
        }
    }

    private synchronized void wake() {
        notifyAll();
    }
}
