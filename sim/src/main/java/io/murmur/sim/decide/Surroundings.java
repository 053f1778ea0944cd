package io.murmur.sim.decide;

/** The objects that all voters of a run share. */
record Surroundings(
        VotingPlan plan, VotedQuestion question, IdealSignatures signatures, VotersNetwork network, Timeline time) {}
