package io.murmur.sidecar.trust.pair;

import io.murmur.config.Config;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.path.Frame;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.path.Route;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.sidecar.trust.security.PairKey;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An agent's two channels. The direct one carries datagrams and frames to the next agent. The relayed one runs inside those
 * frames, from end to end, so a relay has no key for what it forwards. Confined to the event loop.
 */
public final class Channels {
    private static final int FRAMED_AT = Envelope.STAMP_BYTES + SecureChannel.FRAME_BYTES;

    /** A hello that has waited longer gets no response, so that a busy agent completes the handshakes that it has begun. */
    private static final long HELLO_WAIT_NANOS_MAX = 1_000_000_000;

    private final LongSupplier clock;
    private final SecureChannel direct;
    private final SecureChannel relayed;
    private final Kernel kernel;
    private final ByteBuffer framed;

    /** The agent above the channels. */
    public interface Kernel {
        /** Returns its paths, or null if it is not running. */
        @Nullable
        Paths paths();

        /** Handles the datagram that an envelope holds. */
        void receive(Endpoint from, Envelope opened);

        /** Runs greetings in order, but after the heartbeats that have arrived. Returns false if too many wait. */
        boolean defer(Runnable greeting);
    }

    public Channels(
            Config config,
            SecureChannel.Keys keys,
            SecureChannel.Clocks clocks,
            SecureChannel.Socket socket,
            ChannelObserver observer,
            Kernel kernel) {
        this.kernel = kernel;
        this.clock = clocks.nanos();
        this.framed = ByteBuffer.allocate(FRAMED_AT + config.transport().mtu().intBytes());
        this.direct = new SecureChannel(
                config,
                keys,
                clocks,
                (to, bytes, offset, length) -> !Addresses.isRelayed(to) && socket.send(to, bytes, offset, length),
                observer);
        this.relayed = new SecureChannel(config, keys, clocks, this::sendRelayed, new Failures(observer));
        direct.listen(Greeting.DIAL_BACK, (from, body) -> {
            Paths paths = kernel.paths();
            if (body.length() == Long.BYTES && paths != null) {
                paths.onDialBack(new RecordReader(body).u64(), from);
            }
        });
    }

    /** The direct channel has counted the traffic already. */
    private record Failures(ChannelObserver observer) implements ChannelObserver {
        @Override
        public void event(Event event) {
            observer.event(event);
        }

        @Override
        public void received(OpenResult result, int bytes) {
            if (result != OpenResult.OPENED) {
                observer.received(result, bytes);
            }
        }
    }

    public SecureChannel direct() {
        return direct;
    }

    List<SecureChannel> both() {
        return List.of(direct, relayed);
    }

    /** Returns the channels for a host message. It also goes directly, because an agent that is not admitted has no relay. */
    List<SecureChannel> towards(Address to) {
        if (to.isRelayed()) {
            return List.of(relayed);
        }
        return frame(to) != null ? both() : List.of(direct);
    }

    private @Nullable Frame frame(Address to) {
        Paths paths = kernel.paths();
        return paths == null ? null : paths.frame(to);
    }

    public void keyring(Keyring keyring) {
        both().forEach(channel -> channel.keyring(keyring));
    }

    public boolean needsGreeting(Address peer) {
        return direct.needsGreeting(peer) && relayed.needsGreeting(peer);
    }

    public void dialBack(SecureChannel.Socket through, Address to, long nonce) {
        direct.dialBack(through, to, nonce);
    }

    /** Sends a datagram of the kernel, as {@link SecureChannel#send} does. */
    public void send(Endpoint to, byte[] bytes, int offset, int length) {
        Paths paths = kernel.paths();
        Route route = paths == null ? null : paths.route(to);
        if (route != null) {
            (route.relayed() ? relayed : direct).send(route.relayed() ? to : route.address(), bytes, offset, length);
        }
    }

    private boolean sendRelayed(InetSocketAddress to, byte[] bytes, int offset, int length) {
        Frame frame = frame(Addresses.of(to));
        if (frame != null) {
            sendFrame(frame, bytes, offset, length);
        }
        return true;
    }

    private void sendFrame(Frame frame, byte[] bytes, int offset, int length) {
        frame.write(framed.position(Envelope.STAMP_BYTES));
        framed.put(FRAMED_AT, bytes, offset, length);
        direct.send(frame.hop(), framed.array(), Envelope.STAMP_BYTES, SecureChannel.FRAME_BYTES + length);
    }

    /** Handles what has arrived at the socket. */
    public void receive(InetSocketAddress source, byte[] bytes, int offset, int length) {
        if (direct.involvesGreeting(bytes, offset, length)) {
            defer(bytes, offset, length, copy -> handle(source, copy, 0, length));
        } else {
            handle(source, bytes, offset, length);
        }
    }

    private void defer(byte[] bytes, int offset, int length, Consumer<byte[]> handler) {
        byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
        long arrivedNanos = clock.getAsLong();
        boolean queued = kernel.defer(() -> {
            if (SecureChannel.looksLikeHello(copy) && clock.getAsLong() - arrivedNanos > HELLO_WAIT_NANOS_MAX) {
                direct.refuse(Refused.UNKNOWN, Refusal.RATE);
            } else {
                handler.accept(copy);
            }
        });
        if (!queued) {
            direct.refuse(Refused.UNKNOWN, Refusal.RATE);
        }
    }

    private void handle(InetSocketAddress source, byte[] bytes, int offset, int length) {
        Address from = Addresses.of(source);
        int sealedAt = offset + SecureChannel.FRAME_BYTES;
        int sealedLength = length - SecureChannel.FRAME_BYTES;
        boolean fits = sealedLength >= Envelope.OVERHEAD_BYTES && FRAMED_AT + sealedLength <= framed.capacity();
        Frame frame = fits ? Frame.read(from, bytes, offset, length) : null;
        if (frame == null) {
            if (direct.receive(source, bytes, offset, length)) {
                kernel.receive(from, direct.opened());
            }
            return;
        }
        PairKey hop = direct.openFrame(from, bytes, offset, length);
        Paths paths = kernel.paths();
        Frame next = hop == null || paths == null ? null : paths.forward(hop.peer(), frame);
        if (paths != null && next != null) {
            if (!paths.isArrival(next)) {
                sendFrame(next, bytes, sealedAt, sealedLength);
            } else if (relayed.involvesGreeting(bytes, sealedAt, sealedLength)) {
                defer(bytes, sealedAt, sealedLength, copy -> handleRelayed(next.address(), copy, 0, sealedLength));
            } else {
                handleRelayed(next.address(), bytes, sealedAt, sealedLength);
            }
        }
    }

    private void handleRelayed(Address from, byte[] bytes, int offset, int length) {
        if (relayed.receive(Addresses.socket(from), bytes, offset, length)) {
            kernel.receive(new Route(from, true), relayed.opened());
        }
    }
}
