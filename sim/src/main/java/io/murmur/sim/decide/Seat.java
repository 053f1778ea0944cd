package io.murmur.sim.decide;

/**
 * The network identity of one instance of a voter.
 *
 * @param voter the voter's index
 * @param half 0 or 1: whether a twin talks to the voters with even or with odd indexes
 * @param isLiar whether it is Byzantine
 * @param isTwin whether it is one of two instances that share an index
 */
record Seat(int voter, int half, boolean isLiar, boolean isTwin) {
    static Seat honest(int voter) {
        return new Seat(voter, voter % 2, false, false);
    }

    static Seat liar(int voter) {
        return new Seat(voter, voter % 2, true, false);
    }

    static Seat twin(int voter, int half) {
        return new Seat(voter, half, true, true);
    }

    /** Returns whether it receives from a sender. A twin sees only its half, so its messages are plausible there. */
    boolean hears(Seat from) {
        return !isTwin || from.half == half;
    }
}
