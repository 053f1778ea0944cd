package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consensus state that a voter persists, so that it cannot equivocate or lose its lock in a restart.
 *
 * @param lockedRound the last round in which it precommitted a block; -1 if none
 * @param locked the hash of that block; {@link Hash#ZERO} if none
 * @param valid the last block for which it saw a quorum of prevotes, or null
 * @param proposal its last proposal at this height, or null
 * @param prevote its last prevote at this height, or null
 * @param precommit its last precommit at this height, or null
 */
public record VoterState(
        long height,
        int round,
        Step step,
        int lockedRound,
        Hash locked,
        @Nullable ValidBlock valid,
        @Nullable Proposal proposal,
        @Nullable Vote prevote,
        @Nullable Vote precommit) {
    /** Returns the initial state for a height. */
    public static VoterState at(long height) {
        return new VoterState(height, 0, Step.PROPOSE, -1, Hash.ZERO, null, null, null, null);
    }

    /** Returns the round of the valid block; -1 if there is none. */
    public int validRound() {
        return valid == null ? -1 : valid.round();
    }

    boolean isLocked() {
        return lockedRound >= 0;
    }

    /** Returns a copy in the given round and step. */
    VoterState in(int now, Step next) {
        return new VoterState(height, now, next, lockedRound, locked, valid, proposal, prevote, precommit);
    }

    /** Returns a copy with a new valid block, and optionally a lock on it. */
    VoterState withValid(ValidBlock block, boolean locks) {
        return new VoterState(
                height,
                round,
                step,
                locks ? round : lockedRound,
                locks ? block.block().hash() : locked,
                block,
                proposal,
                prevote,
                precommit);
    }

    /** Returns a copy that records a signed message. */
    VoterState with(Signed message) {
        return new VoterState(
                height,
                round,
                step,
                lockedRound,
                locked,
                valid,
                message instanceof Proposal signed ? signed : proposal,
                message instanceof Vote vote && vote.phase() == Phase.PREVOTE ? vote : prevote,
                message instanceof Vote vote && vote.phase() == Phase.PRECOMMIT ? vote : precommit);
    }

    /** Returns the last vote signed in a phase, or null. */
    @Nullable
    Vote vote(Phase phase) {
        return phase == Phase.PREVOTE ? prevote : precommit;
    }

    /** Returns the messages signed in the current round. */
    List<Signed> signed() {
        List<Signed> signed = new ArrayList<>();
        for (@Nullable Signed message : Arrays.<@Nullable Signed>asList(proposal, prevote, precommit)) {
            if (message != null && message.round() == round) {
                signed.add(message);
            }
        }
        return signed;
    }
}
