package io.murmur.protocol.testing;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Malformed;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A host that records all effects and stores fetched values. Like real hosts, it reuses one writer. It also checks the
 * agent: every datagram sent must be well formed and be the one last lent; a non-empty datagram must be sent unless the
 * agent reports throttling; and no delay may be negative.
 */
public final class RecordingHost implements Host {
    private final DatagramWriter writer = new DatagramWriter();
    private final DatagramReader reader = new DatagramReader(Tools.decoder(new Hasher()));
    private final byte[] buffer;
    private final List<Long> saves = new ArrayList<>();
    private @Nullable Disk disk;
    private final List<Sent> sent = new ArrayList<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final Map<Hash, Bytes> contents = new HashMap<>();
    private long contentBytesMax = Long.MAX_VALUE;
    private Tracer tracer = Tracer.NONE;
    private Predicate<Address> unpaired = _ -> false;
    private boolean lent;
    private boolean provesSenders;
    private long id;
    private long lagNanos;

    /** A datagram that the agent sent. */
    public record Sent(Address to, Bytes bytes) {
        public List<Message> messages() {
            return Datagram.decoded(bytes).messages();
        }
    }

    /** A timer that the agent scheduled. */
    public record Alarm(long delayNanos, long token) {}

    public RecordingHost() {
        this(Datagram.MTU);
    }

    public RecordingHost(int mtu) {
        buffer = new byte[mtu];
    }

    /** Sets how long each further input has waited. */
    public void lagNanos(long nanos) {
        lagNanos = nanos;
    }

    /** Makes the agent send a context with each entry that it writes from now on. */
    public void traceWrites(CreationContext context) {
        tracer = new Tracer() {
            @Override
            public @Nullable CreationContext entryContext() {
                return events.getLast() instanceof Event.EntryWritten ? context : null;
            }
        };
    }

    @Override
    public Tracer tracer() {
        return tracer;
    }

    @Override
    public long lagNanos() {
        return lagNanos;
    }

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        if (lent && writer.filled()) {
            throw new AssertionError("a non-empty datagram was never sent");
        }
        writer.wrap(buffer, 0, buffer.length);
        lent = true;
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        if (datagram != writer || !lent) {
            throw new AssertionError("not the datagram last lent");
        }
        lent = false;
        Malformed malformed = reader.read(buffer, 0, writer.length());
        if (malformed != null) {
            throw new AssertionError("the agent sent a malformed datagram: " + malformed);
        }
        sent.add(new Sent(to.address(), Bytes.copyOf(buffer, 0, writer.length())));
    }

    @Override
    public void schedule(long delayNanos, long token) {
        if (delayNanos < 0) {
            throw new AssertionError("negative delay: " + delayNanos + " ns");
        }
        alarms.add(new Alarm(delayNanos, token));
    }

    @Override
    public @Nullable Bytes content(Hash content) {
        return contents.get(content);
    }

    /** Sets the id in whose name the host signs. */
    public RecordingHost signingAs(long agent) {
        id = agent;
        return this;
    }

    /** Declares all senders authentic from now on. The test must not forge any. */
    public RecordingHost proveSenders() {
        provesSenders = true;
        return this;
    }

    @Override
    public boolean provesSenders() {
        return provesSenders;
    }

    /** Makes a datagram to each of these addresses need a greeting. */
    public void unpaired(Predicate<Address> addresses) {
        unpaired = addresses;
    }

    @Override
    public boolean needsGreeting(Address peer) {
        return unpaired.test(peer);
    }

    @Override
    public Bytes sign(Hash statement) {
        return Seals.signature(id, statement);
    }

    @Override
    public boolean isSigned(Hash statement, long signer, Bytes signature) {
        return signature.equals(Seals.signature(signer, statement));
    }

    @Override
    public void observe(Event event) {
        if (event instanceof Event.Throttled) {
            lent = false;
        }
        if (event instanceof Event.ContentFetched(Hash content, Bytes bytes, var _) && hasRoom(bytes.length())) {
            store(content, bytes);
        }
        events.add(event);
    }

    @Override
    public boolean hasRoom(long bytes) {
        return contents.values().stream().mapToLong(Bytes::length).sum() + bytes <= contentBytesMax;
    }

    @Override
    public void evict(Predicate<Hash> referenced) {
        contents.keySet().removeIf(referenced.negate());
    }

    /** Limits the total size of the large values from other agents. */
    public void limitContents(long bytes) {
        contentBytesMax = bytes;
    }

    /** Gives the agent a disk, or changes it. */
    public void disk(Disk next) {
        disk = next;
    }

    /** A disk, on which each save takes this long. */
    public record Disk(long latencyNanos, boolean works) {}

    @Nullable
    Disk disk() {
        return disk;
    }

    @Override
    public boolean save(long token) {
        if (disk != null) {
            saves.add(token);
        }
        return disk != null;
    }

    /** Returns the tokens of the saves that were requested since the last call. */
    List<Long> takeSaves() {
        return taken(saves);
    }

    /** Stores a large value. */
    public void store(Hash hash, Bytes content) {
        contents.put(hash, content);
    }

    /** Returns what was sent since the last call. */
    public List<Sent> takeSent() {
        return taken(sent);
    }

    /** Returns the timers scheduled since the last call. */
    public List<Alarm> takeAlarms() {
        return taken(alarms);
    }

    /** Returns the events since the last call. */
    public List<Event> takeEvents() {
        return taken(events);
    }

    private static <T> List<T> taken(List<T> all) {
        List<T> copy = List.copyOf(all);
        all.clear();
        return copy;
    }
}
