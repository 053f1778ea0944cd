package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An ideal signature scheme: a keyed hash whose secret no simulated agent knows. Signatures are as long as Ed25519's,
 * so datagrams have their real size, but are thousands of times cheaper.
 */
final class IdealSigner implements Verifier {
    private static final int WORDS = Hash.BYTES / Long.BYTES;
    private static final int BYTES = 64;

    private final long secret;
    /** The last genuine entry. The agents of a shard receive the same object. */
    private @Nullable Entry verified;

    IdealSigner(long secret) {
        this.secret = secret;
    }

    /** Returns a signer with the same secret, for another thread. */
    IdealSigner copy() {
        return new IdealSigner(secret);
    }

    byte[] seal(long owner, Hash content) {
        byte[] bytes = new byte[BYTES];
        content.write(bytes, 0);
        long chain = mix(secret, owner);
        for (int i = 0; i < WORDS; i++) {
            chain = mix(chain, word(bytes, i));
        }
        for (int i = 0; i < BYTES; i++) {
            chain = i % Long.BYTES == 0 ? mix(chain, secret) : chain;
            bytes[i] = (byte) (chain >>> (8 * (i % Long.BYTES)));
        }
        return bytes;
    }

    /** Signs a statement. The seal is padded, because a deployed agent's signature includes its public key. */
    Bytes sign(long signer, Hash statement) {
        return Bytes.of(Arrays.copyOf(seal(signer, statement), ElectionMessage.SIGNATURE_BYTES_MAX));
    }

    boolean isSigned(Hash statement, long signer, Bytes signature) {
        return signature.equals(sign(signer, statement));
    }

    private static long word(byte[] bytes, int index) {
        long word = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            word = word << 8 | (bytes[index * Long.BYTES + i] & 0xFF);
        }
        return word;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equal entries may have different seals
    public boolean genuine(Entry entry) {
        if (entry != verified
                && entry.sealLength() == BYTES
                && Arrays.equals(entry.seal(), seal(entry.owner(), entry.contentHash()))) {
            verified = entry;
        }
        return entry == verified;
    }
}
