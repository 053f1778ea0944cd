package io.murmur.sim.decide;

/**
 * A group of Byzantine voters with the same behaviour.
 *
 * @param when the period of that behaviour. At other times they follow the protocol
 */
public record Liars(Lies lies, int count, TimeSpan when) {
    /** Rejects groups that cannot be simulated. */
    public Liars {
        if (lies == Lies.EQUIVOCATE && !when.equals(TimeSpan.ALWAYS)) {
            throw new IllegalArgumentException("an equivocating voter must equivocate for the whole run");
        }
    }
}
