package io.murmur.hierarchical.query.facts;

import io.murmur.protocol.host.Event;

/** An observable event of the {@link FactKeeper}. */
public sealed interface FactEvent extends Event.Extended {
    /** The agent has removed this many entries of agents that are not members of its group. */
    record Dropped(int entries) implements FactEvent {}

    /** The agent is writing this many of its own facts again, because its group may lack them. */
    record Rewritten(int entries) implements FactEvent {}
}
