package io.murmur.ledger.placement;

/**
 * A member as Raft knows it.
 *
 * @param id the agent's name, a tilde, and a random number that lives as long as the agent's directory. An agent that
 *     has lost its disk is therefore a stranger, with no claim to its old votes.
 */
public record LedgerPeer(String id, String address) {

    public static String nameOf(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf('~')));
    }

    public String name() {
        return nameOf(id);
    }
}
