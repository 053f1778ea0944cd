package io.murmur.sim.decide;

/** The objects that all voters of a run share. */
record VotingContext(
        VotingPlan plan, VotedQuestion question, IdealSignatures signatures, VotersNetwork network, Timeline time) {}
