package io.murmur.sim.decide;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.VoterState;

/** A protocol rule that the honest voters of a run break, to show that the checker detects the consequences. */
public enum BrokenRule {
    /** A voter loses its lock in a crash. */
    FORGETS_LOCK {
        @Override
        VoterState afterCrash(VoterState state) {
            return new VoterState(
                    state.height(),
                    state.round(),
                    state.step(),
                    -1,
                    Hash.ZERO,
                    null,
                    state.proposal(),
                    state.prevote(),
                    state.precommit());
        }
    },
    /** A voter loses its signed messages in a crash, and restarts its round. */
    FORGETS_VOTES {
        @Override
        VoterState afterCrash(VoterState state) {
            return new VoterState(
                    state.height(),
                    state.round(),
                    Step.PROPOSE,
                    state.lockedRound(),
                    state.locked(),
                    state.valid(),
                    null,
                    null,
                    null);
        }
    },
    /** A third of the voters counts as a quorum. */
    LOW_QUORUM,
    /** Voters do not verify signatures. */
    SKIPS_SIGNATURES;

    /** Returns the state that a voter reads from disk after a crash. */
    VoterState afterCrash(VoterState state) {
        return state;
    }
}
