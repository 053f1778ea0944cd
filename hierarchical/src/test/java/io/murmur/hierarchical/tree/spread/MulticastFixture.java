package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.wire.SpreadCodec;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.HybridClock;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.RecordingHost;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.Tools;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One group member on a recording host with a manual clock, for multicast tests. */
final class MulticastFixture {
    static final int TIMER = Timer.EXTENSION + 1;
    static final long INTERVAL_NANOS = 200 * Swarm.MILLI;
    /** The start of an interval. */
    static final long BEGINNING_NANOS = Swarm.START_NANOS;

    final RecordingHost host = new RecordingHost();
    final SpreadSettings settings = TreeSettings.withSendLimits(1 << 20, 20, 32);
    final MutableContext local;
    final Budget budget;
    final UpdateRate rate;
    private final Toolkit tools = Tools.plain(entry -> true);
    private final TreeMap<Long, Long> due = new TreeMap<>();
    private long nowNanos = BEGINNING_NANOS;

    MulticastFixture(int index, int members) {
        Roster roster =
                Roster.of(IntStream.range(0, members).mapToObj(Swarm::member).toList());
        local = new MutableContext(
                Swarm.member(index).id(),
                host,
                tools,
                new SeededRandom(index),
                settings.allowance(INTERVAL_NANOS),
                roster,
                State.empty(Limits.DEFAULT),
                new HybridClock(0, 10_000));
        local.now(nowNanos);
        budget = new Budget(local);
        rate = new UpdateRate(local);
    }

    static Contact contact(int index) {
        return new Contact(Swarm.member(index).id(), Swarm.address(index));
    }

    /** A group whose nodes are consecutive agents, starting at {@code first}. */
    static Descriptor group(long id, int level, int first, int nodes) {
        return new Descriptor(
                id,
                level,
                1,
                1,
                IntStream.range(first, first + nodes)
                        .mapToObj(MulticastFixture::contact)
                        .toList());
    }

    /** An entry written {@code millis} after the start. */
    Entry entry(String key, long millis) {
        Origin origin = new Origin(Version.of(BEGINNING_NANOS / Swarm.MILLI + millis, 0), 7, Scope.SWARM);
        return Entry.put(origin, Swarm.bytes(key), new byte[8], tools.hasher());
    }

    /** Puts an entry into the agent's state. */
    Entry hold(Entry entry) {
        local.state(tools.transitions().apply(local.state(), List.of(entry), tools.hasher()));
        return entry;
    }

    /** Advances the clock, and fires the timers that fall due. */
    void run(long nanos, LongConsumer fire) {
        long end = nowNanos + nanos;
        collect();
        while (!due.isEmpty() && due.firstKey() < end) {
            Map.Entry<Long, Long> next = due.pollFirstEntry();
            nowNanos = next.getKey();
            local.now(nowNanos);
            fire.accept(Timer.turn(next.getValue()));
            collect();
        }
        nowNanos = end;
        local.now(nowNanos);
    }

    /** Of several timers for the same instant only the last is retained; the others are stale. */
    private void collect() {
        host.takeAlarms().forEach(alarm -> due.put(nowNanos + alarm.delayNanos(), alarm.token()));
    }

    /** Returns the multicast messages in a datagram. */
    static Stream<SpreadMessage> decoded(RecordingHost.Sent sent) {
        return sent.messages().stream()
                .filter(Message.Extension.class::isInstance)
                .map(message -> SpreadCodec.read(((Message.Extension) message).body()));
    }

    /** Wraps a multicast message as an extension. */
    static Message wrapped(SpreadMessage message) {
        Bytes body = SpreadCodec.write(message);
        return new Message.Extension(body);
    }

    static boolean carriesEntries(RecordingHost.Sent sent) {
        return sent.messages().stream().anyMatch(Message.Push.class::isInstance);
    }
}
