package io.murmur.hierarchical.tree.model;

import org.jspecify.annotations.Nullable;

/**
 * What the swarm knows about a group or unit that is, or was, lost. The later of two records wins.
 *
 * @param group not 0
 * @param atMillis when it entered this state, in Unix milliseconds
 * @param last its last known leader while it is lost, or null
 */
public record Loss(
        long group, State state, long atMillis, @Nullable Contact last) {
    /** The states, in the order that breaks a tie between records of the same time. */
    public enum State {
        /** It stopped reporting to a unit that kept its quorum. */
        SILENT,
        /** It was part of a unit that was given up, so it may be on the larger side of a partition. */
        SEPARATED,
        /** It has returned, or its agents are in other groups. */
        FOUND,
        /** All its members left gracefully, or an operator had it forgotten. */
        GONE
    }

    public Loss {
        if (group == 0) {
            throw new IllegalArgumentException("group id must not be 0");
        }
    }

    /** Returns the record of a group that a unit's leader has unlisted. */
    public static Loss silent(MissingGroup missing) {
        return new Loss(missing.group(), State.SILENT, missing.sinceMillis(), missing.last());
    }

    public boolean isLost() {
        return state == State.SILENT || state == State.SEPARATED;
    }

    public boolean wasLedBy(long agent) {
        return last != null && last.id() == agent;
    }

    /** Returns whether this record supersedes another of the same group. */
    public boolean isAfter(Loss other) {
        return atMillis != other.atMillis ? atMillis > other.atMillis : state.compareTo(other.state) > 0;
    }

    /** Returns the record that ends this one. It does not depend on a clock, so all witnesses write the same. */
    public Loss found() {
        return new Loss(group, State.FOUND, atMillis + 1, null);
    }

    public MissingGroup asMissing() {
        return new MissingGroup(group, atMillis, last);
    }
}
