package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import java.nio.charset.StandardCharsets;

/** The names of the entries by which an agent tells the swarm about decisions. Each is under the agent's own key. */
public final class DecisionNames {
    /** An epoch; the rest of the name is its number, and the beginning of its hash: the authority may name others before it begins. */
    public static final String EPOCH = "murmur/epoch/";

    /** A question; the rest of the name is its {@link QuestionOrigin}, and what its author adds. */
    public static final String QUESTION = "murmur/question/";

    /** A certificate; the rest of the name is its height. */
    public static final String CERTIFICATE = "murmur/certificate/";

    /** A voter's {@link OpenList}; the rest of the name is the number of the part. */
    public static final String OPEN = "murmur/open/";

    /** Evidence against a voter; the rest of the name is an epoch and the voter's number in it. */
    public static final String EVIDENCE = "murmur/evidence/";

    /** The address of a voter, for those of other groups. */
    public static final String VOTER = "murmur/voter";

    /** The passport of the agent that the key belongs to. */
    static final String PASSPORT = "murmur/passport";

    /** A revocation, signed by the authority; the rest of the name is the id of the agent that it is about. */
    public static final String REVOCATION = "murmur/revocation/";

    private DecisionNames() {}

    /** Returns the name of an entry with an epoch. */
    public static String epoch(Epoch epoch) {
        return EPOCH + epoch.number() + "/" + epoch.hash().hex().substring(0, 16);
    }

    /** Returns the name of an entry with the certificate of a block. */
    public static String certificate(Block block) {
        return CERTIFICATE + block.height();
    }

    /** Returns the name of an entry with evidence. */
    public static String evidence(Evidence evidence) {
        return EVIDENCE + evidence.epoch() + "/" + evidence.voter();
    }

    /** Returns the name of an entry under an owned key. */
    public static String of(Entry entry) {
        return new String(OwnedKey.name(entry.keyBytes()), StandardCharsets.UTF_8);
    }

    /** Returns the key of this name that belongs to an agent. */
    public static byte[] key(Hash identity, String name) {
        return OwnedKey.of(identity, name.getBytes(StandardCharsets.UTF_8));
    }
}
