package io.murmur.client;

/** An event from {@link MurmurClient#watchMembers}. */
public sealed interface MemberChange {
    /**
     * A member has joined or changed.
     *
     * @param member the new state of the member
     */
    record Update(SwarmMember member) implements MemberChange {}

    /**
     * Changes may have been missed, so the application should reload the members. This is the first event of every
     * watch. It recurs if the agent restarts or the watch is disconnected for too long. All later changes are
     * delivered.
     */
    record Reset() implements MemberChange {}
}
