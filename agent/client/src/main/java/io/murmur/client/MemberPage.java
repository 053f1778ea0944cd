package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * One page of a {@link MemberSearch}.
 *
 * @param members in the order of their ids
 * @param live the number of matching members that are alive or suspect, on all pages
 * @param next the cursor of the next page; empty on the last one
 * @param coverage whom this page covers
 */
public record MemberPage(List<SwarmMember> members, int live, String next, SwarmCoverage coverage) {
    /** Copies the members. */
    public MemberPage {
        members = List.copyOf(members);
    }

    static MemberPage of(JsonNode document) {
        return new MemberPage(
                SwarmMember.listOf(document),
                document.path("live").asInt(),
                document.path("next").asText(),
                SwarmCoverage.of(document.path("coverage")));
    }

    /** Returns whether another page follows. */
    public boolean hasNext() {
        return !next.isEmpty();
    }
}
