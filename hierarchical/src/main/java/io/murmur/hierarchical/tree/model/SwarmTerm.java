package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.random.SplitMix64;

/**
 * A term of the swarm's leader: a generation and a term, neither of which decreases. Both are digits of the top
 * group's election term, so the election persists and replicates them, also among agents that know no generations.
 *
 * @param group the top group whose election has this term; 0 if several have reached the generation
 * @param value the election's term: the generation times {@value #GENERATION}, plus the term
 */
public record SwarmTerm(long group, long value) {
    /** The value of one generation. Decimal, so that people can read both parts of an election's term. */
    public static final long GENERATION = 1_000_000_000L;

    /** The term of an agent that has never known a leader of the swarm. */
    public static final SwarmTerm NONE = new SwarmTerm(0, 0);

    private static final long SPREAD = 1_000;

    /** An earlier wall clock was never set, and counts as this Unix time: September 2001. */
    private static final long MILLIS_MIN = 1_000_000_000_000L;

    /** The shortest mean time between two elections since 1970. Terms stay within a generation until 2096. */
    private static final long ELECTION_MILLIS = 4_000;

    public SwarmTerm {
        if (value < 0) {
            throw new IllegalArgumentException("a term must not be negative: " + value);
        }
    }

    /** Returns the term in which the leader of a top group wrote its descriptor. */
    public static SwarmTerm of(Descriptor top) {
        return new SwarmTerm(top.group(), top.term());
    }

    /**
     * Returns whether elections can have reached both parts of a term by a Unix time. The limit grows with the time, so
     * a member that jumps to it, however often, leaves room for the next election. It needs no state, so a member that
     * was away accepts any honest term.
     *
     * @param ofLeader whether a leader claims the term; the limit for other members is half as high
     */
    public static boolean isAttainable(long value, long nowMillis, boolean ofLeader) {
        long elections = Math.max(nowMillis, MILLIS_MIN) / ELECTION_MILLIS / (ofLeader ? 1 : 2);
        return value / GENERATION <= elections && value % GENERATION <= elections;
    }

    public long generation() {
        return value / GENERATION;
    }

    public long term() {
        return value % GENERATION;
    }

    /** Returns whether this term may follow another: no part is lower, and another group has a higher generation. */
    public boolean covers(SwarmTerm other) {
        boolean sameGeneration = generation() == other.generation() && group == other.group;
        return other.value == 0 || (term() >= other.term() && (sameGeneration || generation() > other.generation()));
    }

    /** Returns the higher of each part. */
    public SwarmTerm max(SwarmTerm other) {
        if (covers(other)) {
            return this;
        }
        if (other.covers(this)) {
            return other;
        }
        SwarmTerm later = generation() > other.generation() ? this : other;
        return new SwarmTerm(
                generation() == other.generation() ? 0 : later.group,
                later.generation() * GENERATION + Math.max(term(), other.term()));
    }

    /**
     * Returns the next term of the same group that covers {@code floor}. The last digits of a new generation derive
     * from the group, so that the sides of a partition are unlikely to begin the same one.
     */
    public SwarmTerm raisedAbove(SwarmTerm floor) {
        boolean continues = floor.group == group || generation() > floor.generation();
        long next = floor.generation() + 1;
        long generation = continues
                ? Math.max(generation(), floor.generation())
                : next + Math.floorMod(SplitMix64.next(group) - next, SPREAD);
        return new SwarmTerm(group, generation * GENERATION + Math.max(term(), floor.term()) + 1);
    }
}
