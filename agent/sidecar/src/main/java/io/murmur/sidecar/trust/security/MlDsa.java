package io.murmur.sidecar.trust.security;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.voting.countersign.Countersignature;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A key pair of the JDK's ML-DSA-87, in the deterministic variant with an empty context. Keys are raw, as in FIPS 204. */
public final class MlDsa implements IdentitySigner {

    private static final String ALGORITHM = "ML-DSA-87";

    /** What precedes a raw key in the X.509 encoding that the JDK uses. */
    private static final Bytes X509_HEADER =
            Bytes.of(HexFormat.of().parseHex("30820a32300b060960864801650304031303820a2100"));

    private final PrivateKey secret;
    private final Bytes publicKey;

    private MlDsa(KeyPair pair) {
        this.secret = pair.getPrivate();
        this.publicKey = Bytes.copyOf(pair.getPublic().getEncoded(), X509_HEADER.length(), Countersignature.KEY_BYTES);
    }

    /** Derives the key pair from its seed. */
    static MlDsa of(Hash seed) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
            generator.initialize(NamedParameterSpec.ML_DSA_87, new Given(seed));
            return new MlDsa(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    @Override
    public Bytes publicKey() {
        return publicKey;
    }

    @Override
    public Bytes sign(Hash subject) {
        try {
            Signature signer = Signature.getInstance(ALGORITHM);
            signer.initSign(secret, new Given(Hash.ZERO));
            signer.update(new RecordWriter().hash(subject).toArray());
            return Bytes.of(signer.sign());
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Returns whether the signature of a hash is valid for a public key. */
    public static boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
        if (publicKey.length() != Countersignature.KEY_BYTES
                || signature.length() != Countersignature.SIGNATURE_BYTES) {
            return false;
        }
        try {
            byte[] encoded =
                    new RecordWriter().bytes(X509_HEADER).bytes(publicKey).toArray();
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
            verifier.update(new RecordWriter().hash(subject).toArray());
            return verifier.verify(signature.toArray());
        } catch (InvalidKeySpecException | InvalidKeyException | SignatureException malformed) {
            return false;
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("this Java runtime does not provide " + ALGORITHM, cause);
    }

    /**
     * Supplies the one random input of an operation, because the JDK accepts a seed in no other way. It fails if a
     * provider draws anything else, which would change the key.
     */
    private static final class Given extends SecureRandom {

        private static final long serialVersionUID = 1;

        private transient @Nullable Hash unused;

        Given(Hash value) {
            this.unused = value;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (unused == null || bytes.length != Hash.BYTES) {
                throw new IllegalStateException(
                        "the provider of " + ALGORITHM + " draws other random input than FIPS 204 specifies");
            }
            unused.write(bytes, 0);
            unused = null;
        }
    }
}
