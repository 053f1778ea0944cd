package io.murmur.sidecar.trust.pair;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Channels joined by a network in memory, which a test can delay, drop, alter and add to. */
final class Wire {
    static final SecureRandom RANDOM = new SecureRandom();
    static final String KEY = Keyring.generate(RANDOM);
    static final Keyring KEYRING = Keyring.of("murmur", List.of(KEY));
    static final int MTU = 1_200;
    static final long SECOND = 1_000_000_000L;

    /** The packets in flight. */
    final Deque<Packet> packets = new ArrayDeque<>();

    private final Map<Address, End> ends = new HashMap<>();
    /** A holder of the swarm's key that has no channel. */
    private final Envelope insider = new Envelope(KEYRING, new Envelope.Settings(MTU, 16), RANDOM, () -> 1);

    private long nanos;
    private int numbered;

    record Packet(Address from, Address to, Bytes bytes) {
        int version() {
            return bytes.at(0);
        }
    }

    static Address address(int port) {
        return new Address(0, 0xFFFF_7F00_0001L, port);
    }

    static OwnerKey newKey() {
        return OwnerKey.generate(RANDOM, new Hasher());
    }

    /** Starts a channel, which replaces any other at its port. */
    End start(int port, int envelopeMin) {
        return start(port, envelopeMin, newKey(), Admission.OPEN);
    }

    End start(int port, int envelopeMin, OwnerKey owner, Admission admission) {
        return start(port, "envelopeMin: " + envelopeMin, new SecureChannel.Keys(KEYRING, owner, admission));
    }

    End start(int port, String security, SecureChannel.Keys keys) {
        End end = new End(address(port), TestSwarm.parse("security: {" + security + "}"), keys);
        ends.put(end.address, end);
        return end;
    }

    /** Forwards another port to a channel, whose source address stays the same. */
    Address alias(int port, End end) {
        ends.put(address(port), end);
        return address(port);
    }

    void pass(long elapsedNanos) {
        nanos += elapsedNanos;
    }

    /** Delivers packets until none is in flight, and returns them. */
    List<Packet> settle() {
        return settle(_ -> true);
    }

    List<Packet> settle(Predicate<Packet> delivered) {
        List<Packet> all = new ArrayList<>();
        while (!packets.isEmpty()) {
            Packet packet = packets.remove();
            all.add(packet);
            if (all.size() > 100_000) {
                throw new AssertionError("the channels never stop sending");
            }
            if (delivered.test(packet)) {
                deliver(packet);
            }
        }
        return all;
    }

    void deliver(Packet packet) {
        End end = ends.get(packet.to);
        if (end != null
                && end.channel.receive(
                        Addresses.socket(packet.from), packet.bytes.toArray(), 0, packet.bytes.length())) {
            Envelope opened = end.channel.opened();
            end.received.add(Bytes.copyOf(opened.plain(), Envelope.STAMP_BYTES, opened.length()));
        }
    }

    /** Encrypts anything under the swarm's key. */
    Bytes seal(int version, Bytes plain) {
        byte[] bytes = new byte[MTU];
        byte[] sealed = new byte[MTU];
        plain.copyTo(bytes, Envelope.STAMP_BYTES);
        return Bytes.copyOf(sealed, 0, insider.seal(version, bytes, Envelope.STAMP_BYTES, plain.length(), sealed));
    }

    /** Decrypts a host message. */
    Bytes open(Packet packet) {
        Envelope reader = new Envelope(KEYRING, new Envelope.Settings(MTU, 1), RANDOM, () -> 1);
        if (reader.open(packet.bytes.toArray(), 0, packet.bytes.length()) != OpenResult.OPENED) {
            throw new AssertionError("not under the swarm's key");
        }
        return Bytes.copyOf(reader.plain(), Envelope.STAMP_BYTES, reader.length());
    }

    /** Delivers a host message from any source address. */
    void inject(Address from, End to, Bytes message) {
        deliver(new Packet(from, to.address, seal(Envelope.HOST_MESSAGE, message)));
    }

    /** Returns a unique probe in a member's name. */
    Bytes probe(long sender) {
        byte[] bytes = new byte[MTU];
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(bytes, 0, bytes.length);
        writer.header(sender, 0, 0, 0, Hash.ZERO).write(new Message.Ack(++numbered));
        return Bytes.copyOf(bytes, 0, writer.length());
    }

    /** One agent's channel, and what it has observed. */
    final class End implements ChannelObserver {
        final Address address;
        final OwnerKey owner;
        final SecureChannel channel;
        final List<Bytes> received = new ArrayList<>();
        final List<Refused> refusals = new ArrayList<>();
        final List<OpenResult> results = new ArrayList<>();
        final List<OpenResult> failures = new ArrayList<>();
        long clockJumps;
        private long behindNanos;

        End(Address address, Config config, SecureChannel.Keys keys) {
            this.address = address;
            this.owner = keys.owner();
            SecureChannel.Socket socket = (to, bytes, offset, length) ->
                    packets.add(new Packet(address, Addresses.of(to), Bytes.copyOf(bytes, offset, length)));
            this.channel = new SecureChannel(
                    config,
                    keys,
                    new SecureChannel.Clocks(() -> ++nanos - behindNanos, () -> clockJumps),
                    socket,
                    this);
        }

        /** Takes a memory snapshot. Running the result restores it, with the clock. */
        Runnable snapshot() {
            MemorySnapshot memory = new MemorySnapshot(channel);
            long takenNanos = nanos - behindNanos;
            return () -> {
                memory.restore();
                behindNanos = nanos - takenNanos;
            };
        }

        /** Sets a restored clock right, without a step of the wall clock against the monotonic one. */
        void catchUp() {
            behindNanos = 0;
        }

        /** Sends a probe, and returns it. */
        Bytes probe(Address to) {
            return send(to, Wire.this.probe(owner.id()));
        }

        Bytes send(Endpoint to, Bytes datagram) {
            byte[] bytes = new byte[MTU];
            datagram.copyTo(bytes, Envelope.STAMP_BYTES);
            channel.send(to, bytes, Envelope.STAMP_BYTES, datagram.length());
            return datagram;
        }

        /** Returns whether a single probe arrives, without the kernel's retries. */
        boolean reaches(End other) {
            Bytes probe = probe(other.address);
            settle();
            return other.received.contains(probe);
        }

        @Override
        public void event(Event event) {
            refusals.add((Refused) event);
        }

        @Override
        public void received(OpenResult result, int bytes) {
            results.add(result);
        }

        @Override
        public void openFailed(OpenResult result, InetSocketAddress from) {
            failures.add(result);
        }
    }
}
