package io.murmur.protocol.sync;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.LastingMembers;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;

/**
 * What differs in a swarm with ephemeral members. They end soon, and may be as new as the agent that asks them, so only
 * lasting members keep writes safe and vouch for a state.
 */
public final class EphemeralRules {
    private final AgentContext local;
    private final Extension extension;

    /** Whether this agent was the swarm's only lasting member at its last match. */
    private boolean wasOnlyLasting;

    /** Whether this agent is ephemeral, and has ever matched a lasting member. */
    private boolean matchedLasting;

    EphemeralRules(AgentContext local, Extension extension) {
        this.local = local;
        this.extension = extension;
    }

    /** Returns whether a match could show anything that these rules must remember. */
    static boolean mayApply(AgentContext local) {
        return local.isEphemeral() || local.peers() == local.roster().ephemeral();
    }

    void onMatch(long peer) {
        Roster roster = local.roster();
        if (local.isEphemeral()) {
            matchedLasting |= roster.isLive(peer) && !roster.isEphemeral(peer);
        } else {
            wasOnlyLasting = local.peers() == roster.ephemeral() && !extension.hasOtherGroups();
        }
    }

    /**
     * Returns whether all other members are ephemeral, or were when there were any. Such an agent misses no write while
     * it has no peers, so it stays current.
     */
    boolean isOnlyLasting() {
        return wasOnlyLasting && local.peers() == local.roster().ephemeral() && !AbsentMembers.exist(local, extension);
    }

    /** Returns whether this agent is ephemeral, and its writes are safe only at agents that are not. */
    public boolean reliesOnLasting() {
        return local.isEphemeral()
                && (matchedLasting || !extension.isOnlyGroup() || local.roster().any(member -> !member.ephemeral()));
    }

    /** Returns whether a peer's history counts. An ephemeral one's does only if there is no lasting peer to ask. */
    static boolean acceptsHistoryOf(AgentContext local, Member peer) {
        return !peer.ephemeral() || LastingMembers.peers(local) <= 0;
    }

    /** Returns whether more members are live than absent. For a lasting agent, ephemeral members do not count. */
    static boolean areMostBack(AgentContext local) {
        Roster roster = local.roster();
        return roster.live() - (local.isEphemeral() ? 0 : roster.ephemeral()) > AbsentMembers.count(local);
    }
}
