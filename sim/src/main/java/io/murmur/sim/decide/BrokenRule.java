package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Step;
import io.murmur.hierarchical.voting.agreement.VoterState;
import io.murmur.protocol.merkle.Hash;

/** A rule that the honest voters of a run break. The checks must find what comes of it. */
public enum BrokenRule {
    /** After a crash a voter does not know on which block it is locked. */
    FORGETS_LOCK {
        @Override
        VoterState remembered(VoterState kept) {
            return new VoterState(
                    kept.height(),
                    kept.round(),
                    kept.step(),
                    -1,
                    Hash.ZERO,
                    null,
                    kept.proposal(),
                    kept.prevote(),
                    kept.precommit());
        }
    },
    /** After a crash a voter does not know what it has signed, and begins its round again. */
    FORGETS_VOTES {
        @Override
        VoterState remembered(VoterState kept) {
            return new VoterState(
                    kept.height(),
                    kept.round(),
                    Step.PROPOSE,
                    kept.lockedRound(),
                    kept.locked(),
                    kept.valid(),
                    null,
                    null,
                    null);
        }
    },
    /** A third of the voters is enough to decide. */
    LOW_QUORUM,
    /** Voters believe every name below a message. */
    SKIPS_SIGNATURES;

    /** Returns what a voter finds on its disk after a crash. */
    VoterState remembered(VoterState kept) {
        return kept;
    }
}
