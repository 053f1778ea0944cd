package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Traced;
import io.murmur.protocol.host.WorkSpan;
import org.jspecify.annotations.Nullable;

/** An observable event of a gather. */
public sealed interface GatherEvent extends Event.Extended {
    /**
     * A gather that this agent started has ended.
     *
     * @param number the number that the host gave it
     */
    record Completed<A>(
            long number,
            GatherQuery<A> query,
            Gathered<A> result,
            @Nullable WorkSpan span) implements GatherEvent, Traced {}

    /**
     * This agent has the answer for its share of a traced gather.
     *
     * @param group its own group
     */
    record Served(GatherQuery<?> query, long from, long group, Coverage coverage, WorkSpan span)
            implements GatherEvent, Traced {}

    /**
     * The request for a share of a traced gather has ended.
     *
     * @param unit the group or unit at that level; 0 for the whole swarm
     * @param children how many of its children were asked for; 0 for all
     * @param peer the agent that was asked last; 0 if there was none
     */
    record Called(int level, long unit, int children, long peer, boolean answered, WorkSpan span)
            implements GatherEvent, Traced {}
}
