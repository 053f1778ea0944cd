package io.murmur.protocol.sync;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Extension;

/** Finds whether other agents are absent. They may have entries that this one lacks, or lack some that it has. */
public final class AbsentMembers {
    private AbsentMembers() {}

    /** Returns whether a member is dead or awaited, or a group is unreachable. */
    public static boolean exist(AgentContext local, Extension extension) {
        return count(local) > 0 || !extension.allGroupsReachable();
    }

    /** Returns whether the agent has no peer, and misses none. */
    public static boolean isAlone(AgentContext local, Extension extension) {
        return local.peers() == 0 && !exist(local, extension);
    }

    /** Returns the number of dead and awaited members. */
    static int count(AgentContext local) {
        return local.roster().dead() + AwaitedMembers.list(local).size();
    }
}
