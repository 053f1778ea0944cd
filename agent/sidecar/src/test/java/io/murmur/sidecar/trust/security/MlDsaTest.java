package io.murmur.sidecar.trust.security;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.junit.jupiter.api.Test;

class MlDsaTest {

    private static final Hash SEED = Hash.of(1, 2, 3, 4);
    private static final Hash SUBJECT = Hash.of(5, 6, 7, 8);

    private final MlDsa key = MlDsa.of(SEED);

    @Test
    void keysAndSignaturesEqualThoseOfAnotherImplementation() throws Exception {
        MLDSAPrivateKeyParameters other = new MLDSAPrivateKeyParameters(
                MLDSAParameters.ml_dsa_87, new RecordWriter().hash(SEED).toArray());
        MLDSASigner signer = new MLDSASigner();
        signer.init(true, other);
        signer.update(new RecordWriter().hash(SUBJECT).toArray(), 0, Hash.BYTES);
        assertArrayEquals(other.getPublicKey(), key.publicKey().toArray());
        assertArrayEquals(signer.generateSignature(), key.sign(SUBJECT).toArray());
    }

    @Test
    void malformedInputIsInvalidAndThrowsNothing() {
        Bytes signature = key.sign(SUBJECT);
        assertTrue(MlDsa.verify(key.publicKey(), SUBJECT, signature));
        assertFalse(MlDsa.verify(key.publicKey(), SEED, signature));
        assertFalse(MlDsa.verify(Bytes.NONE, SUBJECT, signature));
        assertFalse(MlDsa.verify(key.publicKey(), SUBJECT, Bytes.NONE));
        // The last 83 bytes are hints, which index into arrays.
        for (int at = signature.length() - 83; at < signature.length(); at++) {
            for (int mask : new int[] {0x01, 0x40, 0xFF}) {
                byte[] changed = signature.toArray();
                changed[at] ^= (byte) mask;
                assertFalse(MlDsa.verify(key.publicKey(), SUBJECT, Bytes.of(changed)), "byte " + at);
            }
        }
    }
}
