package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.path.Frame;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.PairKey;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** Encrypts datagrams and host messages, under the swarm keys that each peer needs. */
final class Transmitter {
    private final Envelope envelope;
    private final Peers peers;
    private final SecureChannel.Socket socket;
    private final ChannelObserver observer;
    private final byte[] plain;
    private final byte[] sealed;

    Transmitter(Envelope envelope, Peers peers, int mtu, SecureChannel.Socket socket, ChannelObserver observer) {
        this.envelope = envelope;
        this.peers = peers;
        this.socket = socket;
        this.observer = observer;
        this.plain = new byte[Envelope.STAMP_BYTES + SecureChannel.FRAME_BYTES + mtu];
        this.sealed = new byte[mtu];
    }

    /** Copies bytes into a shared buffer, at offset {@link Envelope#STAMP_BYTES}. */
    byte[] withHeadroom(Bytes bytes) {
        bytes.copyTo(plain, Envelope.STAMP_BYTES);
        return plain;
    }

    void sendPaired(Address to, PairTable.Pair pair, byte[] bytes, int offset, int length) {
        Peers.Peer peer = peers.at(to);
        for (int key = 0; key < keysFor(peer); key++) {
            transmit(peer.socket(), envelope.seal(pair.key(), pair.current, key, bytes, offset, length, sealed));
        }
    }

    void sendUnpaired(Address to, boolean silent, byte[] bytes, int offset, int length, long nowNanos) {
        Peers.Peer peer = peers.at(to);
        int version = silent ? Envelope.SINGLE : peer.nextVersion(nowNanos);
        for (int key = 0; key < keysFor(peer); key++) {
            transmit(peer.socket(), envelope.seal(version, key, bytes, offset, length, sealed));
        }
    }

    void sendHostMessage(Address to, Bytes message) {
        Peers.Peer peer = peers.at(to);
        for (int key = 0; key < keysFor(peer); key++) {
            sendHostMessage(peer.socket(), key, message);
        }
    }

    /** Sends one copy, under the swarm key of the datagram being handled. It caches nothing about the address. */
    void reply(Address to, Greeting greeting) {
        sendHostMessage(Addresses.socket(to), envelope.keyIndex(), greeting.encode());
    }

    private void sendHostMessage(InetSocketAddress to, int key, Bytes message) {
        byte[] bytes = withHeadroom(message);
        transmit(to, envelope.seal(Envelope.HOST_MESSAGE, key, bytes, Envelope.STAMP_BYTES, message.length(), sealed));
    }

    /** Sends a datagram without an envelope. It caches nothing about the address. */
    void sendKeyless(Address to, Bytes datagram) {
        datagram.copyTo(sealed, 0);
        transmit(Addresses.socket(to), datagram.length());
    }

    /** Sends a frame, after writing the session into it. */
    void sendFrame(Address to, PairKey pair, byte[] bytes, int offset, int length) {
        ByteBuffer.wrap(bytes).putLong(offset + Frame.BYTES, PairKey.reverse(pair.incomingSession()));
        transmit(socket, peers.at(to).socket(), bytes, offset, length);
    }

    /** Sends a host message under each swarm key, through any socket. It caches nothing about the address. */
    void sendHostMessage(SecureChannel.Socket through, Address to, Bytes message) {
        for (int key = 0; key < envelope.keyCount(); key++) {
            int length = envelope.seal(
                    Envelope.HOST_MESSAGE, key, withHeadroom(message), Envelope.STAMP_BYTES, message.length(), sealed);
            transmit(through, Addresses.socket(to), sealed, 0, length);
        }
    }

    /** Responds to a frame, which names no swarm key. */
    void reset(Address to, long session) {
        sendHostMessage(Addresses.socket(to), 0, new Greeting.Reset(session).encode());
    }

    /** During key rotation, a peer that has only the old key must not be cut off. */
    private int keysFor(Peers.Peer peer) {
        return peer.usesKey(envelope.primaryKeyId()) ? 1 : envelope.keyCount();
    }

    private void transmit(InetSocketAddress to, int length) {
        transmit(socket, to, sealed, 0, length);
    }

    private void transmit(SecureChannel.Socket through, InetSocketAddress to, byte[] bytes, int offset, int length) {
        if (through.send(to, bytes, offset, length)) {
            observer.sent(length);
        } else {
            observer.sendDropped(length);
        }
    }
}
