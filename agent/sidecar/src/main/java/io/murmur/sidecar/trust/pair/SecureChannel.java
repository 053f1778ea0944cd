package io.murmur.sidecar.trust.pair;

import io.murmur.config.Config;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.path.Frame;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Addressee;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramPeek;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.pair.SourceLimit.Rate;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.FreshRandom;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.PairKey;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries the kernel's datagrams over an untrusted network. An agent that requires pair keys greets each peer before it
 * sends, and accepts nothing without one. Any other agent uses pair keys only with those that require them. Owns no
 * socket or thread, and is confined to the event loop.
 */
public final class SecureChannel {
    /** What precedes a relayed datagram: its frame, and the session of the hop. */
    static final int FRAME_BYTES = Frame.BYTES + Long.BYTES;

    /** A datagram shorter than a hello gets no reply, so that spoofing its source amplifies nothing. */
    private static final int HELLO_BYTES = Envelope.OVERHEAD_BYTES + 1 + Cookies.BYTES;
    /** Spoofed datagrams replace a session at most this often, so those in flight can still be decrypted. */
    private static final long SESSION_NANOS_MIN = 1_000_000_000L;

    private final boolean required;
    private final Admission admission;
    private final LongSupplier clock;
    private final ChannelObserver observer;
    private final Envelope envelope;
    private final Peers peers;
    private final PairTable table;
    private final Transmitter transmitter;
    private final Greeter greeter;
    private final Backlog backlog;
    private final SnapshotWatch snapshots;
    private final LongFunction<@Nullable PairKey> pairKeys;
    private final RecentProbes probes = new RecentProbes();
    private final SourceLimit resets = new SourceLimit(new Rate(20, 4), new Rate(2_000, 1_024));
    private final SourceLimit replays = new SourceLimit(new Rate(1, 2), new Rate(200, 128));
    private final SourceLimit prompts = new SourceLimit(new Rate(10, 1), new Rate(2_000, 1_024));
    private final Map<Integer, HostChannel.Listener> listeners = new HashMap<>();
    private BiPredicate<Address, Bytes> keyless = (_, _) -> false;

    /** Sends UDP datagrams. */
    @FunctionalInterface
    public interface Socket {
        /** Returns false if the datagram is dropped. The bytes are valid only during the call. */
        boolean send(InetSocketAddress to, byte[] bytes, int offset, int length);
    }

    /** The agent's keys, and its policy for those of others. */
    public record Keys(Keyring keyring, OwnerKey owner, Admission admission) {}

    /**
     * The agent's time.
     *
     * @param nanos a monotonic clock
     * @param jumps counts the suspends and wall-clock steps that readings of {@code nanos} have detected
     */
    public record Clocks(LongSupplier nanos, LongSupplier jumps) {}

    /** Creates a channel without any pair key. */
    public SecureChannel(Config config, Keys keys, Clocks clocks, Socket socket, ChannelObserver observer) {
        int sendersMax = config.security().sendersMax();
        int mtu = config.transport().mtu().intBytes();
        SecureRandom random = new FreshRandom();
        this.required = config.security().envelopeMin() == Envelope.PAIRED;
        this.admission = keys.admission;
        this.clock = clocks.nanos;
        this.snapshots = new SnapshotWatch(clocks.jumps, clock.getAsLong());
        this.observer = observer;
        Envelope.Settings settings = new Envelope.Settings(mtu, sendersMax);
        this.envelope = new Envelope(keys.keyring, settings, random, System::currentTimeMillis);
        this.peers = new Peers(config.caches().peers());
        this.table = new PairTable(sendersMax);
        this.pairKeys = table::find;
        this.transmitter = new Transmitter(envelope, peers, mtu, socket, observer);
        this.greeter = new Greeter(keys.owner, keys.admission, table, random, new Handshakes());
        this.backlog = new Backlog(observer::sendDropped);
    }

    /** Returns whether every datagram that {@link #receive} accepts is from the sender in its header. */
    public boolean provesSenders() {
        return required;
    }

    public void keyring(Keyring keyring) {
        envelope.keyring(keyring);
    }

    public void seeds(List<Address> addresses) {
        peers.seeds(addresses);
    }

    // --- sending ---------------------------------------------------------------------------------------------------

    /** Sends a datagram, or queues it until the peer has a pair key. Overwrites the stamp's room before it. */
    public void send(Endpoint destination, byte[] bytes, int offset, int length) {
        Address to = destination.address();
        if (!admission.sends()) {
            return;
        }
        long now = checkedNow();
        snapshots.onSend(now);
        if (isHeldByAnother(destination)) {
            table.suspend(to);
        }
        if (trySend(to, bytes, offset, length, now)) {
            if (!isFrame(bytes, offset) && DatagramPeek.isProbe(bytes, offset, length)) {
                probes.add(to, Bytes.copyOf(bytes, offset, length), now);
            }
        } else if (backlog.add(destination, Bytes.copyOf(bytes, offset, length), now)) {
            greet(to, now);
        }
    }

    private boolean isHeldByAnother(Endpoint destination) {
        if (!(destination instanceof Addressee(long id, Address address))) {
            return false;
        }
        PairTable.Pair pair = table.at(address);
        return pair != null && pair.key().peer() != id;
    }

    /** Returns the time, after starting new sessions if the agent may have been restored from a snapshot. */
    private long checkedNow() {
        long now = clock.getAsLong();
        if (snapshots.takeRenewal(now)) {
            envelope.renew();
            table.suspendAll();
            greeter.renew();
        }
        return now;
    }

    private boolean trySend(Address to, byte[] bytes, int offset, int length, long now) {
        PairTable.Pair pair = table.at(to);
        boolean frame = isFrame(bytes, offset);
        if (pair == null && (required || frame)) {
            return false;
        }
        if (pair != null && frame) {
            transmitter.sendFrame(to, pair.key(), bytes, offset, length);
            return true;
        }
        if (pair != null) {
            transmitter.sendPaired(to, pair, bytes, offset, length);
        }
        // a silent peer may have restarted, and no longer require a pair key
        if (!required && (pair == null || pair.countUnanswered(now))) {
            transmitter.sendUnpaired(to, pair != null, bytes, offset, length, now);
        }
        return true;
    }

    private static boolean isFrame(byte[] bytes, int offset) {
        return Frame.startsWith(bytes[offset]);
    }

    boolean isCurrent(Address peer) {
        PairTable.Pair pair = table.at(peer);
        return pair != null ? pair.current : peers.at(peer).current;
    }

    boolean needsGreeting(Address peer) {
        return required && table.at(peer) == null;
    }

    void dialBack(Socket through, Address to, long nonce) {
        if (admission.sends()) {
            transmitter.sendHostMessage(
                    through,
                    to,
                    Greeting.join(
                            Greeting.DIAL_BACK, new RecordWriter().u64(nonce).toBytes()));
        }
    }

    private void sendAll(Address to, List<Bytes> datagrams, long now) {
        for (Bytes datagram : datagrams) {
            trySend(to, transmitter.withHeadroom(datagram), Envelope.STAMP_BYTES, datagram.length(), now);
        }
    }

    private void greet(Address to, long now) {
        transmitter.sendHostMessage(to, greeter.hello(to, required, now).encode());
    }

    // --- receiving -------------------------------------------------------------------------------------------------

    /** Returns whether a packet may be a greeting, or may be under a pair key whose greeting still waits. */
    boolean involvesGreeting(byte[] bytes, int offset, int length) {
        if (length < Envelope.OVERHEAD_BYTES) {
            return false;
        }
        if (isFrame(bytes, offset)) {
            return length >= FRAME_BYTES && table.find(DatagramLayout.u64(bytes, offset + Frame.BYTES)) == null;
        }
        return envelope.namesSwarm(bytes, offset)
                && (bytes[offset] == Envelope.HOST_MESSAGE
                        || (bytes[offset] == Envelope.PAIRED && table.find(Envelope.session(bytes, offset)) == null));
    }

    static boolean looksLikeHello(byte[] packet) {
        return packet.length == HELLO_BYTES && packet[0] == Envelope.HOST_MESSAGE;
    }

    /** Handles what arrived. Returns whether it is a datagram for the kernel, which {@link #opened} then holds. */
    public boolean receive(InetSocketAddress source, byte[] bytes, int offset, int length) {
        Address from = Addresses.of(source);
        if (length > 0
                && bytes[offset] == HostChannel.KEYLESS
                && keyless.test(from, Bytes.copyOf(bytes, offset, length))) {
            return false;
        }
        OpenResult result = envelope.open(bytes, offset, length, pairKeys);
        if (result == OpenResult.OPENED) {
            snapshots.onReceived();
            result = accept(from, source, length);
        } else if (result == OpenResult.UNPAIRED) {
            if (length >= HELLO_BYTES && resets.tryAcquire(from, clock.getAsLong())) {
                transmitter.reply(from, new Greeting.Reset(envelope.session()));
            }
        } else if (peers.isNonMember(from)) {
            observer.openFailed(result, source);
        }
        if (result == OpenResult.REPLAYED) {
            onReplayed(from, length);
        }
        observer.received(result, length);
        return result == OpenResult.OPENED && envelope.version() != Envelope.HOST_MESSAGE;
    }

    /** Returns the envelope with the datagram that was last received. */
    public Envelope opened() {
        return envelope;
    }

    /** Returns the pair key that a frame names, or null if its sender is not admitted. */
    @Nullable
    PairKey openFrame(Address from, byte[] bytes, int offset, int length) {
        long session = DatagramLayout.u64(bytes, offset + Frame.BYTES);
        PairKey key = table.find(session);
        if (key != null) {
            var _ = table.onReceived(session);
        } else if (envelope.namesSwarm(bytes, offset + FRAME_BYTES) && resets.tryAcquire(from, clock.getAsLong())) {
            transmitter.reset(from, session);
        }
        observer.received(key == null ? OpenResult.UNPAIRED : OpenResult.OPENED, length);
        return key;
    }

    private OpenResult accept(Address from, InetSocketAddress source, int sealedLength) {
        int version = envelope.version();
        if (version == Envelope.HOST_MESSAGE) {
            onHostMessage(from, Bytes.copyOf(envelope.plain(), Envelope.STAMP_BYTES, envelope.length()));
            return OpenResult.OPENED;
        }
        if (version == Envelope.PAIRED) {
            long sender = table.onReceived(envelope.session());
            if (DatagramPeek.namesOtherSender(envelope.plain(), Envelope.STAMP_BYTES, envelope.length(), sender)) {
                refuse(sender, Refusal.IMPERSONATION);
                return OpenResult.FORGED;
            }
        } else if (required) {
            onUnpairedMember(from, source, sealedLength, checkedNow());
            return OpenResult.OTHER_VERSION;
        } else {
            table.suspend(from); // the peer no longer requires a pair key
        }
        Peers.Peer peer = peers.at(from);
        peer.recordKey(envelope.keyId());
        peer.current = envelope.isFromCurrentRelease();
        return OpenResult.OPENED;
    }

    /** A repetition of the latest datagram gets no report, because that is what networks duplicate. */
    private void onReplayed(Address from, int sealedLength) {
        if (envelope.highest() >= 0 && sealedLength >= HELLO_BYTES && replays.tryAcquire(from, clock.getAsLong())) {
            transmitter.reply(from, new Greeting.Replay(envelope.session(), envelope.highest()));
        }
    }

    private void onUnpairedMember(Address from, InetSocketAddress source, int sealedLength, long now) {
        PairTable.Pair pair = table.at(from);
        boolean recent = pair != null && now - pair.establishedNanos() < SESSION_NANOS_MIN;
        if (recent || sealedLength < HELLO_BYTES) {
            return;
        }
        if (peers.at(from).ignoresGreetings(now)) {
            observer.openFailed(OpenResult.OTHER_VERSION, source);
        }
        if (prompts.tryAcquire(from, now)) {
            transmitter.reply(from, greeter.hello(from, true, now));
        }
    }

    private void onHostMessage(Address from, Bytes message) {
        peers.onHostMessage(from);
        int kind = message.length() == 0 ? 0 : message.at(0) & 0xFF;
        Bytes body = message.length() == 0 ? message : message.part(1, message.length() - 1);
        HostChannel.Listener listener = listeners.get(kind);
        if (listener != null) {
            listener.received(from, body);
            return;
        }
        long now = checkedNow();
        switch (Greeting.decode(kind, body)) {
            case Greeting.Hello hello -> onHello(from, hello, now);
            case Greeting.Response response -> greeter.onResponse(response, now);
            case Greeting.Confirm confirm -> greeter.onConfirm(confirm, now);
            case Greeting.Denial denial -> greeter.onDenial(denial, now);
            case Greeting.Reset reset -> onReset(reset.session(), now);
            case Greeting.Replay replay -> onReplay(replay);
            case null -> refuse(Refused.UNKNOWN, Refusal.GREETING);
        }
    }

    private void onHello(Address from, Greeting.Hello hello, long now) {
        if (required || hello.required()) {
            greeter.onHello(from, hello, now);
        }
        if (!required && hello.required() && prompts.tryAcquire(from, now)) {
            // behind NAT, the peer's source address is not the one to which this agent sends
            Stream.concat(probes.addresses(now), peers.seeds().stream())
                    .distinct()
                    .filter(to -> !to.equals(from) && table.at(to) == null && prompts.tryAcquire(to, now))
                    .forEach(to -> greet(to, now));
        }
    }

    /** Only an agent that has seen a session's datagrams knows its id, so others cannot reset it. */
    private void onReset(long session, long now) {
        Address to = table.destination(session);
        if (to == null) {
            return;
        }
        table.suspend(to);
        if (!required) {
            sendAll(to, probes.resend(to, now), now);
        } else if (backlog.await(to, now)) {
            greet(to, now);
        }
    }

    /** Whoever replays this agent's datagrams makes a peer report only counters that the agent has passed. */
    private void onReplay(Greeting.Replay replay) {
        if (envelope.hasYetToSend(replay.session(), replay.highest())
                || table.hasYetToSend(replay.session(), replay.highest())) {
            snapshots.onRewound();
        }
    }

    private final class Handshakes implements Greeter.Output {
        @Override
        public void reply(Address to, Greeting greeting) {
            transmitter.reply(to, greeting);
        }

        @Override
        public boolean awaits(Address address) {
            return backlog.awaits(address);
        }

        @Override
        public void established(Address address, long nowNanos) {
            Objects.requireNonNull(table.at(address)).current = envelope.isFromCurrentRelease();
            sendAll(address, probes.resend(address, nowNanos), nowNanos);
            for (Backlog.Datagram queued : backlog.take(address, nowNanos)) {
                if (!isHeldByAnother(queued.to())) {
                    send(
                            queued.to(),
                            transmitter.withHeadroom(queued.bytes()),
                            Envelope.STAMP_BYTES,
                            queued.bytes().length());
                }
            }
        }

        @Override
        public void refused(long member, Refusal reason) {
            refuse(member, reason);
        }
    }

    // --- for features ----------------------------------------------------------------------------------------------

    void sendHostMessage(Address to, int kind, Bytes body) {
        transmitter.sendHostMessage(to, Greeting.join(kind, body));
    }

    void listen(int kind, HostChannel.Listener listener) {
        listeners.put(kind, listener);
    }

    void sendKeyless(Address to, Bytes datagram) {
        transmitter.sendKeyless(to, datagram);
    }

    void listenKeyless(BiPredicate<Address, Bytes> listener) {
        keyless = listener;
    }

    void evictIf(Predicate<Credentials> evicted) {
        table.evictIf(evicted);
    }

    void removeIdle(Predicate<Credentials> gone) {
        table.removeIdle(gone).forEach(peers::remove);
    }

    void greetAgain() {
        table.suspendAll();
    }

    void refuse(long member, Refusal reason) {
        observer.event(new Refused(member, reason));
    }

    List<Credentials> peers() {
        return table.peers();
    }
}
