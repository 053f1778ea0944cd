package io.murmur.sim.decide;

import io.murmur.sim.voting.IdealSignatures;

/** The objects that all voters of a run share. */
record VotingContext(
        VotingPlan plan, VotedQuestion question, IdealSignatures signatures, VotersNetwork network, Timeline time) {}
