package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.protocol.host.Event;

/** An observable event of a gather. */
public sealed interface GatherEvent extends Event.Extended {
    /**
     * A gather that this agent started has ended.
     *
     * @param number the number that the host gave it
     */
    record Completed<A>(long number, GatherQuery<A> query, Gathered<A> result) implements GatherEvent {}
}
