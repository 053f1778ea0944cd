package io.murmur.sim.decide;

/**
 * The network identity of one instance of a voter.
 *
 * @param voter the voter's index
 * @param half 0 or 1: whether a twin talks to the voters with even or with odd indexes
 * @param isByzantine whether it is Byzantine
 * @param isTwin whether it is one of two instances that share an index
 */
record VoterEndpoint(int voter, int half, boolean isByzantine, boolean isTwin) {
    static VoterEndpoint honest(int voter) {
        return new VoterEndpoint(voter, voter % 2, false, false);
    }

    static VoterEndpoint byzantine(int voter) {
        return new VoterEndpoint(voter, voter % 2, true, false);
    }

    static VoterEndpoint twin(int voter, int half) {
        return new VoterEndpoint(voter, half, true, true);
    }

    /** Returns whether it receives from a sender. A twin sees only its half, so its messages are plausible there. */
    boolean receivesFrom(VoterEndpoint from) {
        return !isTwin || from.half == half;
    }
}
