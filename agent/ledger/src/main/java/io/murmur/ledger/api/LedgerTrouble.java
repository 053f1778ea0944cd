package io.murmur.ledger.api;

/**
 * Something that is wrong with the ledger at this agent.
 *
 * @param shard the shard that it concerns, or -1
 * @param message one line for an operator
 */
public record LedgerTrouble(Cause cause, int shard, String message) {

    /** The kinds of trouble. */
    public enum Cause {
        /** This agent knows no ledger yet. */
        NOT_FOUNDED,
        /** An agent of the swarm belongs to another ledger. */
        OTHER_LEDGER,
        /** A shard has no leader that this agent can reach. */
        NO_LEADER,
        /** A member of a shard does not answer or has not caught up, or a move failed. */
        DEGRADED,
        /** A replica here has stopped or cannot write, as on a full disk, or has lost entries. It is tried again. */
        STORAGE,
        /** A shard holds nine tenths of what it may, or outgrows the heap. */
        NEARLY_FULL
    }
}
