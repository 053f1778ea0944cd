package io.murmur.sim.decide;

import java.util.List;

/** What the results of both simulations have in common. */
public sealed interface RunResult permits DecisionsResult, VotingResult {

    /** Returns whether every guarantee that applies to the run held. */
    boolean isPassed();

    /** Returns a one-line summary: the first violation, or what was decided. */
    String why();

    /** Returns the most rounds that a block took; 0 if none was decided. */
    int rounds();

    /** Returns the duration in virtual time. */
    double seconds();

    /** Returns the mean number of datagrams that an honest agent sent. */
    double datagrams();

    /** Returns one line for each violated invariant. */
    List<String> violations();

    /** Returns the duration in real time. */
    double wallSeconds();
}
