package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.Evidence;
import java.nio.charset.StandardCharsets;

/** The names of the entries that voting publishes. Each entry is under its writer's owned key. */
public final class DecisionNames {
    /** An epoch, followed by its number and a prefix of its hash: the authority may sign several for one number. */
    public static final String EPOCH = "murmur/epoch/";

    /** A question, followed by its {@link QuestionOrigin} and a suffix that the author chooses. */
    public static final String QUESTION = "murmur/question/";

    /** A certificate, followed by its height. */
    public static final String CERTIFICATE = "murmur/certificate/";

    /** A voter's {@link OpenList}, followed by the number of the part. */
    public static final String OPEN = "murmur/open/";

    /** Evidence, followed by the epoch's number and the accused voter's index. */
    public static final String EVIDENCE = "murmur/evidence/";

    /** The authority's attestation of post-quantum keys, followed by a prefix of the epoch's hash. */
    public static final String ATTESTATION = "murmur/attestation/";

    /** A voter's address, for voters in other groups. */
    public static final String VOTER = "murmur/voter";

    /** A voter's statement that it supports the weight rule with factors. */
    public static final String SUPPORT = "murmur/support";

    /** A request for such statements. */
    public static final String SUPPORT_REQUEST = "murmur/support-request";

    /** The passport of the key's owner. */
    public static final String PASSPORT = "murmur/passport";

    /** A revocation signed by the authority, followed by the revoked agent's id. */
    public static final String REVOCATION = "murmur/revocation/";

    private DecisionNames() {}

    public static String epoch(Epoch epoch) {
        return EPOCH + epoch.number() + "/" + epoch.hash().hex().substring(0, 16);
    }

    public static String certificate(Block block) {
        return CERTIFICATE + block.height();
    }

    public static String evidence(Evidence evidence) {
        return EVIDENCE + evidence.epoch() + "/" + evidence.voter();
    }

    /** Returns the name of an entry under an owned key. */
    public static String of(Entry entry) {
        return new String(OwnedKey.name(entry.keyBytes()), StandardCharsets.UTF_8);
    }

    /** Returns an agent's owned key for a name. */
    public static byte[] key(Hash identity, String name) {
        return OwnedKey.of(identity, name.getBytes(StandardCharsets.UTF_8));
    }
}
