package io.murmur.sim.decide;

import static io.murmur.hierarchical.voting.epoch.SignatureCheck.SIGNATURE_BYTES;

import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.EpochVoter;
import io.murmur.hierarchical.voting.epoch.OwnSignature;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;

/**
 * Signatures that cost a hash. Anybody could compute one, so they are worth something only where nobody tries: in the simulation
 * liars, too, sign with their own keys alone.
 */
final class IdealSignatures {

    private final Hasher hasher;

    IdealSignatures(Hasher hasher) {
        this.hasher = hasher;
    }

    /** Returns the public key of a voter. Keys ascend with the numbers of their voters. */
    static Bytes key(int voter) {
        return Bytes.of(ByteBuffer.allocate(EpochVoter.KEY_BYTES).putInt(voter).array());
    }

    /** Returns the key pair of an agent. */
    OwnSignature of(int agent) {
        Bytes key = key(agent);
        return new OwnSignature() {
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

    Bytes sign(Signed message, Epoch epoch) {
        return sign(message, epoch, message.voter());
    }

    /** Signs with the key of a voter, whatever name the message bears. */
    Bytes sign(Signed message, Epoch epoch, int signer) {
        return sign(key(signer), message.subject(epoch.hash(), hasher));
    }

    /** Returns whether a message is by the voter whose name it bears. */
    boolean isGenuine(Signed message, Epoch epoch) {
        return message.signature().equals(sign(message, epoch));
    }

    private Bytes sign(Bytes key, Hash subject) {
        byte[] both = new byte[EpochVoter.KEY_BYTES + Hash.BYTES];
        key.copyTo(both, 0);
        subject.write(both, EpochVoter.KEY_BYTES);
        byte[] signature = new byte[SIGNATURE_BYTES];
        hasher.hash(Domain.VALUE, both, 0, both.length).write(signature, 0);
        return Bytes.of(signature);
    }

    boolean isBy(Bytes key, Hash subject, Bytes signature) {
        return sign(key, subject).equals(signature);
    }
}
