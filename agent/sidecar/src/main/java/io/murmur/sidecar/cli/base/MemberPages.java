package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the pages of a list of members.
 *
 * @param parameters those of every page, each with a leading ampersand
 * @param within how long the agent may wait for other groups, beyond the default
 */
public record MemberPages(Client client, String parameters, Duration within) {
    private static final int PAGE_SIZE = 1_000;

    /** Reads the first page, which includes the agent's whole group, and more until there are {@code wanted} members. */
    public MembersDocument readAll(int wanted) {
        return follow(page(""), wanted);
    }

    /**
     * Reads at most {@code limit} members.
     *
     * @param after the cursor of an earlier list; empty to start at the beginning
     */
    public MembersDocument read(int limit, String after) {
        return follow(page(limit, after), limit);
    }

    private MembersDocument follow(MembersDocument first, int wanted) {
        Map<String, MemberDocument> byId = new LinkedHashMap<>();
        CoverageDocument coverage = first.coverage();
        MembersDocument page = first;
        page.members().forEach(member -> byId.put(member.id(), member));
        for (String next = page.next(); next != null && byId.size() < wanted; next = page.next()) {
            page = page(wanted - byId.size(), next);
            page.members().forEach(member -> byId.put(member.id(), member));
            if (coverage != null && !coverage.partial()) { // one partial page makes the list partial
                coverage = page.coverage();
            }
        }
        return new MembersDocument(
                List.copyOf(byId.values()), first.live(), Math.max(first.total(), byId.size()), page.next(), coverage);
    }

    private MembersDocument page(int limit, String after) {
        return page(
                "&limit=" + Math.min(limit, PAGE_SIZE) + (after.isEmpty() ? "" : "&after=" + Client.escaped(after)));
    }

    private MembersDocument page(String paging) {
        String path = "/v1/members" + (parameters + paging).replaceFirst("&", "?");
        return Json.read(client.getFresh(path, within), MembersDocument.class);
    }
}
