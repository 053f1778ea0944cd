package io.murmur.protocol.testing;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** An Ed25519 key pair derived from a number. */
public final class TestKey implements IdentitySigner {
    private final byte[] secret = new byte[Ed25519.SECRET_KEY_SIZE];
    private final byte[] open = new byte[Ed25519.PUBLIC_KEY_SIZE];

    public TestKey(int number) {
        secret[0] = (byte) number;
        Ed25519.generatePublicKey(secret, 0, open, 0);
    }

    @Override
    public Bytes publicKey() {
        return Bytes.copyOf(open, 0, open.length);
    }

    @Override
    public Bytes sign(Hash subject) {
        byte[] message = bytes(subject);
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(secret, 0, message, 0, message.length, signature, 0);
        return Bytes.of(signature);
    }

    public static boolean verify(Bytes key, Hash subject, Bytes signature) {
        byte[] message = bytes(subject);
        return Ed25519.verify(signature.toArray(), 0, key.toArray(), 0, message, 0, message.length);
    }

    private static byte[] bytes(Hash hash) {
        byte[] bytes = new byte[Hash.BYTES];
        hash.write(bytes, 0);
        return bytes;
    }
}
