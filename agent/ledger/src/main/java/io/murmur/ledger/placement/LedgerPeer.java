package io.murmur.ledger.placement;

/**
 * A Raft member. Equality is by id only, because a member may restart at another address.
 *
 * @param id the agent's name, a tilde, and a random number that lives as long as the agent's directory. An agent that
 *     has lost its disk is therefore a new member, with no claim to its old votes.
 * @param address the address when this value was created; the {@link MemberRecord} has the current one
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
