package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Traced;
import io.murmur.protocol.host.WorkSpan;
import org.jspecify.annotations.Nullable;

/** An observable event in the maintenance of the tree. */
public sealed interface TreeEvent extends Event.Extended {
    /** An event of a group's election. */
    record Elected(int level, long group, ElectionEvent event) implements TreeEvent {}

    /** This agent joined another group; {@code before} is 0 if it had none. */
    record Regrouped(int level, long before, long group) implements TreeEvent {}

    /** This agent, as leader, split its group in two. */
    record Split(int level, long group, int members) implements TreeEvent {}

    /** This agent, as leader, ordered its group to merge into another. */
    record Merged(int level, long group, long into) implements TreeEvent {}

    /** The unit that this agent leads listed a new group, or updated a group's descriptor. */
    record Listed(int level, long group, boolean isNew) implements TreeEvent {}

    /** A group of the unit that this agent leads stopped reporting and timed out. */
    record Vanished(int level, long group) implements TreeEvent {}

    /** This agent abandoned its parent unit, which stayed leaderless. */
    record Abandoned(int level, long group) implements TreeEvent {}

    /** A count request completed, with a full or partial result. */
    record Counted(
            int number, Headcount headcount, @Nullable WorkSpan span) implements TreeEvent, Traced {}

    /** A count request received no response. */
    record CountTimedOut(int number, @Nullable WorkSpan span) implements TreeEvent, Traced {}

    /** A joining agent was referred to other groups. */
    record Referred(int contacts) implements TreeEvent {}

    /** A message was rejected and had no effect. */
    record Rejected(long from, Reason reason) implements TreeEvent {}

    /** Why a message was rejected. The constants' names are exported as telemetry attribute values. */
    enum Reason {
        /** The message cannot be decoded. */
        MALFORMED,
        /** This agent is not a member of the message's group. */
        FOREIGN_GROUP,
        /** The sender does not lead the group. */
        NOT_THE_LEADER,
        /** The sender is not a member of the group. */
        STRANGER,
        /** The message's fields are inconsistent. */
        DOES_NOT_ADD_UP,
        /** The response matches no request that this agent sent to the sender. */
        UNASKED
    }
}
