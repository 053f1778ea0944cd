package io.murmur.hierarchical.tree.wire;

/**
 * The version of a configuration: the term of the last leader to stamp it, and a number. Ordered by term first, so that
 * a newer leader's configuration supersedes any that an older leader may have proposed (Schultz, Dardik and Tripakis
 * 2021).
 *
 * @param term 0..{@link ElectionMessage#TERM_MAX}; 0 for a bootstrap configuration
 * @param number 0..{@link Integer#MAX_VALUE}; 0 for no configuration
 */
public record Stamp(long term, int number) implements Comparable<Stamp> {
    public Stamp {
        if (term < 0 || term > ElectionMessage.TERM_MAX || number < 0) {
            throw new IllegalArgumentException("invalid stamp: term " + term + ", number " + number);
        }
    }

    public boolean isBefore(Stamp other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(Stamp other) {
        return term != other.term ? Long.compare(term, other.term) : Integer.compare(number, other.number);
    }
}
