package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.KeyAgreement;
import io.murmur.sidecar.trust.security.PairKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The host messages that establish a pair key. Each is a kind byte, followed by its record's fields. */
sealed interface Greeting {
    int HELLO = 1;
    int ENQUIRY = 2;
    int RESPONSE = 3;
    int CONFIRM = 4;
    int DENIAL = 5;
    int RESET = 6;
    int REPLAY = 7;

    /** Not a greeting: the nonce (u64) of a check of an address. */
    int DIAL_BACK = 8;

    /** Returns the kind and the fields. */
    Bytes encode();

    /**
     * Opens a handshake.
     *
     * @param required false in an enquiry, to which only an agent that requires pair keys responds
     */
    record Hello(Bytes cookie, boolean required) implements Greeting {
        @Override
        public Bytes encode() {
            return join(required ? HELLO : ENQUIRY, cookie);
        }
    }

    /** Responds to a hello, whose cookie it echoes. It proves nothing about the key. */
    record Response(Bytes initiatorCookie, Bytes responderCookie, Credentials sender) implements Greeting {
        @Override
        public Bytes encode() {
            return join(RESPONSE, initiatorCookie, responderCookie, sender.publicKey(), sender.credential());
        }
    }

    /** Completes a handshake: it echoes both cookies, and proves the initiator's key. */
    record Confirm(Bytes initiatorCookie, Bytes responderCookie, Bytes proof, Credentials sender) implements Greeting {
        @Override
        public Bytes encode() {
            return join(CONFIRM, initiatorCookie, responderCookie, proof, sender.publicKey(), sender.credential());
        }
    }

    /** Reports why the sender does not admit the agent whose cookie it echoes. */
    record Denial(Bytes echo, Refusal reason) implements Greeting {
        @Override
        public Bytes encode() {
            return join(DENIAL, echo, Bytes.of(reason.name().getBytes(StandardCharsets.US_ASCII)));
        }
    }

    /** Reports that the sender has no key for the session of a datagram that it received. */
    record Reset(long session) implements Greeting {
        @Override
        public Bytes encode() {
            return join(
                    RESET,
                    Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(session).array()));
        }
    }

    /** Responds to a replay with the highest counter received in its session. Only the sender can tell if it is behind. */
    record Replay(long session, long highest) implements Greeting {
        private static final int BYTES = Long.BYTES + Integer.BYTES;

        @Override
        public Bytes encode() {
            return join(
                    REPLAY,
                    Bytes.of(ByteBuffer.allocate(BYTES)
                            .putLong(session)
                            .putInt((int) highest)
                            .array()));
        }
    }

    /** Returns the greeting with a kind and these fields, or null if there is none. */
    static @Nullable Greeting decode(int kind, Bytes body) {
        return switch (kind) {
            case HELLO, ENQUIRY -> body.length() == Cookies.BYTES ? new Hello(body, kind == HELLO) : null;
            case RESPONSE -> response(body);
            case CONFIRM -> confirm(body);
            case DENIAL -> body.length() > Cookies.BYTES ? denial(body) : null;
            case RESET ->
                body.length() == Long.BYTES
                        ? new Reset(ByteBuffer.wrap(body.toArray()).getLong())
                        : null;
            case REPLAY -> body.length() == Replay.BYTES ? replay(ByteBuffer.wrap(body.toArray())) : null;
            default -> null;
        };
    }

    /** Concatenates a kind and fields. */
    static Bytes join(int kind, Bytes... fields) {
        ByteBuffer joined = ByteBuffer.allocate(
                1 + Arrays.stream(fields).mapToInt(Bytes::length).sum());
        joined.put((byte) kind);
        Arrays.stream(fields).forEach(field -> joined.put(field.toArray()));
        return Bytes.of(joined.array());
    }

    private static @Nullable Response response(Bytes body) {
        Credentials sender = credentials(body, 2 * Cookies.BYTES);
        return sender == null ? null : new Response(cookie(body, 0), cookie(body, 1), sender);
    }

    private static @Nullable Confirm confirm(Bytes body) {
        int proofAt = 2 * Cookies.BYTES;
        Credentials sender = credentials(body, proofAt + PairKey.PROOF_BYTES);
        return sender == null
                ? null
                : new Confirm(cookie(body, 0), cookie(body, 1), body.part(proofAt, PairKey.PROOF_BYTES), sender);
    }

    private static Replay replay(ByteBuffer body) {
        return new Replay(body.getLong(), Integer.toUnsignedLong(body.getInt()));
    }

    private static Bytes cookie(Bytes body, int index) {
        return body.part(index * Cookies.BYTES, Cookies.BYTES);
    }

    private static @Nullable Credentials credentials(Bytes body, int at) {
        int credentialAt = at + KeyAgreement.PUBLIC_BYTES;
        int length = body.length() - credentialAt;
        return length < 0 || length > Admission.CREDENTIAL_BYTES_MAX
                ? null
                : new Credentials(body.part(at, KeyAgreement.PUBLIC_BYTES), body.part(credentialAt, length));
    }

    private static @Nullable Denial denial(Bytes body) {
        String name =
                new String(body.toArray(), Cookies.BYTES, body.length() - Cookies.BYTES, StandardCharsets.US_ASCII);
        return Arrays.stream(Refusal.values())
                .filter(reason -> reason.name().equals(name))
                .findFirst()
                .map(reason -> new Denial(cookie(body, 0), reason))
                .orElse(null);
    }
}
