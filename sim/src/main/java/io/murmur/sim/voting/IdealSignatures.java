package io.murmur.sim.voting;

import static io.murmur.protocol.identity.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.countersign.Countersignature;
import io.murmur.voting.countersign.Countersigner;
import io.murmur.voting.epoch.Epoch;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Signatures that cost one hash. They are trivially forgeable, but simulated voters, even Byzantine ones, sign only
 * with their own keys.
 */
public final class IdealSignatures {

    /** The index whose key is the authority's. */
    public static final int AUTHORITY = -1;

    private final Hasher hasher;

    public IdealSignatures(Hasher hasher) {
        this.hasher = hasher;
    }

    /** Returns a voter's public key. Keys sort by voter index. */
    public static Bytes key(int voter) {
        return Bytes.of(ByteBuffer.allocate(SignatureCheck.PUBLIC_KEY_BYTES)
                .putInt(voter)
                .array());
    }

    /** Returns the hash of an agent's public key. Voting requires that the agent's id is its prefix. */
    public static Hash identity(int agent, Hasher hasher) {
        return VoterDirectory.identity(key(agent), hasher);
    }

    /** Returns an agent's signer. */
    public IdentitySigner of(int agent) {
        Bytes key = key(agent);
        return new IdentitySigner() {
            @Override
            public Bytes publicKey() {
                return key;
            }

            @Override
            public Bytes sign(Hash subject) {
                return IdealSignatures.this.sign(key, subject);
            }
        };
    }

    /** Returns the post-quantum key that goes with a public key. It has the length of a real one. */
    public static Bytes postQuantumKey(Bytes key) {
        return Bytes.of(Arrays.copyOf(key.toArray(), Countersignature.KEY_BYTES));
    }

    /** Returns an agent's post-quantum key. One that forges signs another subject. */
    public Countersigner countersigner(int agent, boolean forges) {
        Bytes key = postQuantumKey(key(agent));
        return new Countersigner() {
            @Override
            public Bytes publicKey() {
                return key;
            }

            @Override
            public Bytes sign(Hash subject) {
                return countersign(key, forges ? Hash.ZERO : subject);
            }

            @Override
            public boolean verify(Bytes publicKey, Hash subject, Bytes signature) {
                return countersign(publicKey, subject).equals(signature);
            }
        };
    }

    private Bytes countersign(Bytes key, Hash subject) {
        byte[] signature =
                sign(key.part(0, SignatureCheck.PUBLIC_KEY_BYTES), subject).toArray();
        return Bytes.of(Arrays.copyOf(signature, Countersignature.SIGNATURE_BYTES));
    }

    public Bytes sign(Signed message, Epoch epoch) {
        return sign(message, epoch, message.voter());
    }

    /** Signs with the given signer's key, regardless of the voter that the message names. */
    public Bytes sign(Signed message, Epoch epoch, int signer) {
        return sign(key(signer), message.subject(epoch.hash(), hasher));
    }

    /** Returns whether the voter that a message names signed it. */
    public boolean isAuthentic(Signed message, Epoch epoch) {
        return message.signature().equals(sign(message, epoch));
    }

    private Bytes sign(Bytes key, Hash subject) {
        byte[] both = new byte[SignatureCheck.PUBLIC_KEY_BYTES + Hash.BYTES];
        key.copyTo(both, 0);
        subject.write(both, SignatureCheck.PUBLIC_KEY_BYTES);
        byte[] signature = new byte[SIGNATURE_BYTES];
        hasher.hash(Domain.VALUE, both, 0, both.length).write(signature, 0);
        return Bytes.of(signature);
    }

    public boolean verify(Bytes key, Hash subject, Bytes signature) {
        return sign(key, subject).equals(signature);
    }
}
