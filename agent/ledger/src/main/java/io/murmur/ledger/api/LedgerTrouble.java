package io.murmur.ledger.api;

/**
 * A health problem of the ledger at this agent.
 *
 * @param shard the affected shard, or -1
 * @param message one line for an operator
 */
public record LedgerTrouble(Cause cause, int shard, String message) {

    /** The kinds of trouble. */
    public enum Cause {
        /** This agent has not founded or joined a ledger yet. */
        NOT_FOUNDED,
        /** An agent of the swarm belongs to another ledger. */
        OTHER_LEDGER,
        /** A shard has no leader that this agent can reach. */
        NO_LEADER,
        /** A member of a shard is unresponsive or lagging, or a move failed. */
        DEGRADED,
        /** A local replica has stopped, cannot write (a full disk, for example) or has lost entries. It is retried. */
        STORAGE,
        /** A shard is at 90% of its capacity, or is outgrowing the heap. */
        NEARLY_FULL
    }
}
