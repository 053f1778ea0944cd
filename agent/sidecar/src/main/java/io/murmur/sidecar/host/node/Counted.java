package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.tree.group.Headcount;

/** The result of counting the swarm's agents. */
public sealed interface Counted {
    /** A leader responded, possibly for only part of the swarm. */
    record Answered(Headcount headcount) implements Counted {}

    /** No leader responded in time. */
    record Unanswered() implements Counted {}

    /** Too many counts are pending. */
    record Busy() implements Counted {}

    /** The swarm is flat, so the local roster has the number. */
    record Flat() implements Counted {}
}
