package io.murmur.protocol.host;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;

/**
 * Tells whose word counts for an agent's time and horizon. Ephemeral members are many, come from few machines and end
 * soon, so only lasting ones decide. An unknown sender may be either, and counts as ephemeral.
 */
public final class LastingMembers {
    private LastingMembers() {}

    /** Returns whether an agent is known to be lasting: as a member of the roster, or as the leader of another group. */
    public static boolean contains(AgentContext local, Extension extension, long id) {
        Member member = local.roster().find(id);
        if (member != null && member.status().live()) {
            return !member.ephemeral();
        }
        return (member != null && member.isAbsent())
                || extension.lastingLeaders().anyMatch(leader -> leader == id);
    }

    /** Returns the number of live lasting members of the roster, other than this agent. */
    public static int peers(AgentContext local) {
        Roster roster = local.roster();
        return roster.live() - roster.ephemeral() - (roster.isLive(local.id()) && !local.isEphemeral() ? 1 : 0);
    }

    /**
     * Returns whether this agent is lasting, has ever known one, or may have one in another group. Otherwise ephemeral
     * members decide among themselves.
     */
    public static boolean exist(AgentContext local, Extension extension) {
        Roster roster = local.roster();
        local.knowsLasting = local.knowsLasting
                || !local.isEphemeral()
                || roster.live() + roster.dead() > roster.ephemeral()
                || extension.lastingLeaders().findAny().isPresent();
        return local.knowsLasting || !extension.isOnlyGroup();
    }

    /** Returns whether an agent's word counts. */
    public static boolean decides(AgentContext local, Extension extension, long id) {
        return contains(local, extension, id) || !exist(local, extension);
    }
}
