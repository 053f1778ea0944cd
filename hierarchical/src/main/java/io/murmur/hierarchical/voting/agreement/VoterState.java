package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a voter must remember across a restart, or it could contradict itself.
 *
 * @param lockedRound the round in which the voter last precommitted a block; -1 if it did not
 * @param locked the hash of that block; {@link Hash#ZERO} if it did not
 * @param valid the last block for which the voter saw a quorum of prevotes; null if there was none
 * @param proposal the last that the voter signed at this height, as the next two; null if it signed none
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
    /** Returns the state of a voter that has done nothing yet at a height. */
    public static VoterState at(long height) {
        return new VoterState(height, 0, Step.PROPOSE, -1, Hash.ZERO, null, null, null, null);
    }

    /** Returns the round in which a quorum prevoted the valid block; -1 if there is none. */
    public int validRound() {
        return valid == null ? -1 : valid.round();
    }

    /** Returns whether the voter has precommitted a block, so that it may not prevote each other one. */
    boolean isLocked() {
        return lockedRound >= 0;
    }

    /** Returns this state in a step of a round. */
    VoterState in(int now, Step next) {
        return new VoterState(height, now, next, lockedRound, locked, valid, proposal, prevote, precommit);
    }

    /** Returns this state after a quorum prevoted a block in its round. */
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

    /** Returns this state after the voter signed a message. */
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

    /** Returns the last vote that the voter signed in a phase; null if it signed none. */
    @Nullable
    Vote vote(Phase phase) {
        return phase == Phase.PREVOTE ? prevote : precommit;
    }

    /** Returns what the voter has signed in its round. */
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
