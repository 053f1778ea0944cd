package io.murmur.sim.check;

/**
 * A violation of an invariant or expectation.
 *
 * @param invariant its name
 * @param round the round in which it was detected
 * @param what a description that names the agents and keys involved
 */
public record Violation(String invariant, long round, String what) {
    @Override
    public String toString() {
        return invariant + " in round " + round + ": " + what;
    }
}
