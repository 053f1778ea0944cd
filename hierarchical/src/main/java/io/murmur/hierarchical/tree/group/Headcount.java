package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Summary;

/**
 * The result of counting the swarm, or its reachable part.
 *
 * @param height the level of the highest unit known to the requester or the responder
 * @param reach the level of the counted unit, at most {@code height}
 */
public record Headcount(int height, int reach, Summary summary) {
    /** Returns whether the count omits other units, or groups that have not reported. */
    public boolean partial() {
        return reach < height || summary.missing() > 0;
    }

    /** Returns whether this headcount is more complete than another. */
    public boolean beats(Headcount other) {
        return reach != other.reach ? reach > other.reach : summary.missing() < other.summary.missing();
    }
}
