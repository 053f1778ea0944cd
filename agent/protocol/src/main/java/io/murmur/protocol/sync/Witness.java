package io.murmur.protocol.sync;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.AwaitedMembers.Downtime;

/** Tells {@link AwaitedMembers} whether peers kept running while the agent was stopped, and so know who has left. */
final class Witness {
    private Witness() {}

    /** Returns whether the agent has awaited members, and has yet to {@link #report}. */
    static boolean isSought(AgentContext local) {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        return awaited != null && awaited.downtime() == Downtime.UNKNOWN;
    }

    /** Reports whether the peers' history covers the downtime. A witness overrides an earlier report of none. */
    static void report(AgentContext local, boolean witnessed) {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        if (awaited != null && (witnessed || awaited.downtime() == Downtime.UNKNOWN)) {
            awaited.downtime(witnessed ? Downtime.WITNESSED : Downtime.UNWITNESSED);
        }
    }
}
