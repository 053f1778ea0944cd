package io.murmur.protocol.pattern;

/**
 * A collective behaviour observed in the swarm.
 *
 * @param subject the key name concerned, or empty if the pattern is not about a key
 * @param agents the number of agents involved
 * @param example the id of one of them
 */
public record Pattern(PatternKind kind, String subject, int agents, long example) {
    /** Returns whether this is the same pattern as another, possibly with different participants. */
    public boolean continues(Pattern other) {
        return kind == other.kind && subject.equals(other.subject);
    }
}
