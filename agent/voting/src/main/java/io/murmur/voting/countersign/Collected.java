package io.murmur.voting.countersign;

import io.murmur.voting.proof.EpochTrail;
import java.util.List;

/** The state of a request for countersignatures. */
public sealed interface Collected {

    /**
     * A quorum has countersigned each block.
     *
     * @param trail starts at the attested epoch, which may precede a later checkpoint
     */
    record Complete(EpochTrail trail, Countersignatures countersignatures) implements Collected {}

    /**
     * A block still lacks a quorum.
     *
     * @param weight of the voters that have countersigned it
     * @param signed the ids of those voters
     * @param missing the other voters that have a weight
     */
    record Pending(long height, long weight, long quorum, List<Long> signed, List<Absent> missing)
            implements Collected {}

    /**
     * A voter whose countersignature is missing.
     *
     * @param agent its id
     */
    record Absent(long agent, Cause cause) {}

    /** Why a countersignature is missing. */
    enum Cause {
        /** The attestation has no key for the voter. */
        NO_KEY,
        /** It is unreachable, or lacks the block or the attestation. */
        NO_RESPONSE,
        /** It responded with another key, or with an invalid signature. */
        INVALID
    }

    /** Nothing was requested. */
    enum Refused implements Collected {
        /** This agent knows no attestation of the block's voters. */
        NOT_ATTESTED,
        /** The weights have changed too often since the attested epoch. */
        TOO_MANY_LINKS,
        /** Other requests use this agent's capacity. */
        BUSY
    }
}
