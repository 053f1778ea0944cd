package io.murmur.ledger.placement;

/**
 * A member as Raft knows it. Two peers are equal if their ids are, because a member may restart at another address.
 *
 * @param id the agent's name, a tilde, and a random number that lives as long as the agent's directory. An agent that
 *     has lost its disk is therefore a stranger, with no claim to its old votes.
 * @param address where it was when this record was made; its card has the current one
 */
public record LedgerPeer(String id, String address) {

    public static String nameOf(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf('~')));
    }

    public String name() {
        return nameOf(id);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LedgerPeer peer && id.equals(peer.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
