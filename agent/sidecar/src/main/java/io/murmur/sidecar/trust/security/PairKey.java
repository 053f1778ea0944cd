package io.murmur.sidecar.trust.security;

import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * One agent's end of a session with one peer: a secret for each direction, the counter and the replay window. Both
 * agents contribute a nonce, so no session's keys recur. Confined to one event loop.
 */
public final class PairKey {
    /** The length of a {@link #proof}. */
    public static final int PROOF_BYTES = 16;

    private static final int SECRET_BYTES = 32;
    private static final byte[] LABEL = "murmur pair key 3".getBytes(StandardCharsets.US_ASCII);
    /** Half of the counter's range, which leaves ample room for a datagram's copies. */
    private static final long DATAGRAMS_MAX = Gcm.COUNTER_MAX / 2;

    final Direction outgoing;
    final Direction incoming;
    final ReplayWindow window = new ReplayWindow();
    private final byte[] proof;
    private long counter;

    /** Which greetings an agent sent. */
    public enum Role {
        INITIATOR,
        RESPONDER
    }

    /** The datagrams from one agent to the other. */
    static final class Direction {
        final long sender;
        final long session;
        private final byte[] secret;
        private Keyring.@Nullable Key swarmKey;
        private @Nullable SecretKeySpec key;

        Direction(Bytes senderKey, long session, ByteBuffer material) {
            this.sender = OwnerKey.idOf(senderKey);
            this.session = session;
            this.secret = take(material, SECRET_BYTES);
        }

        /** Returns the AES key under one of the swarm's keys. A session thus outlasts a key rotation. */
        SecretKeySpec key(Keyring.Key under, SessionKeys derivation) {
            if (key == null || !under.equals(swarmKey)) {
                key = derivation.derive(secret, 0, secret.length);
                swarmKey = under;
            }
            return key;
        }
    }

    private PairKey(Role role, Bytes initiator, Bytes responder, ByteBuffer material) {
        long session = material.getLong();
        Direction forward = new Direction(initiator, session & ~1L, material);
        Direction backward = new Direction(responder, session | 1L, material);
        outgoing = role == Role.INITIATOR ? forward : backward;
        incoming = role == Role.INITIATOR ? backward : forward;
        proof = take(material, PROOF_BYTES);
    }

    /**
     * Derives a session, or returns null if the peer's key is invalid.
     *
     * @param transcript what else both agents must agree on, including their nonces
     */
    public static @Nullable PairKey derive(KeyAgreement own, Role role, Bytes peerKey, Bytes transcript) {
        byte[] secret = own.secretWith(peerKey);
        if (secret == null) {
            return null;
        }
        Bytes initiator = role == Role.INITIATOR ? own.publicKey() : peerKey;
        Bytes responder = role == Role.INITIATOR ? peerKey : own.publicKey();
        byte[] info = ByteBuffer.allocate(2 * KeyAgreement.PUBLIC_BYTES + transcript.length())
                .put(initiator.toArray())
                .put(responder.toArray())
                .put(transcript.toArray())
                .array();
        try {
            byte[] material = KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(secret)
                            .addSalt(LABEL)
                            .thenExpand(info, Long.BYTES + 2 * SECRET_BYTES + PROOF_BYTES));
            return new PairKey(role, initiator, responder, ByteBuffer.wrap(material));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HKDF with SHA-256", e);
        }
    }

    /** Returns the id of a session's other direction. */
    public static long reverse(long session) {
        return session ^ 1;
    }

    /** Returns the peer's id. */
    public long peer() {
        return incoming.sender;
    }

    /** Returns the session id that the peer's datagrams carry. */
    public long incomingSession() {
        return incoming.session;
    }

    /** Returns a value that only the two agents can compute, with which the initiator proves its key. */
    public Bytes proof() {
        return Bytes.of(proof.clone());
    }

    /** Compares with {@link #proof} in constant time. */
    public boolean isProvenBy(Bytes presented) {
        return MessageDigest.isEqual(proof, presented.toArray());
    }

    /** Returns whether the session has sent so many datagrams that it must be replaced. */
    public boolean isExhausted() {
        return counter >= DATAGRAMS_MAX;
    }

    /** Returns whether a datagram with this counter has been sent. */
    public boolean hasSent(long count) {
        return count < counter;
    }

    int nextCounter() {
        if (counter > Gcm.COUNTER_MAX) {
            throw new IllegalStateException("an exhausted session would repeat a nonce");
        }
        return (int) counter++;
    }

    private static byte[] take(ByteBuffer material, int length) {
        byte[] bytes = new byte[length];
        material.get(bytes);
        return bytes;
    }
}
