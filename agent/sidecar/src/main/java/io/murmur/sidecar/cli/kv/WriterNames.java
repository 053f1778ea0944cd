package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats the writers of a key: by name where that is unambiguous, otherwise by id. The result is valid for
 * {@code --writers}.
 */
final class WriterNames {
    private static final int ID_DIGITS = 16;

    /** Bounds the requests for the names of one list. */
    private static final int LOOKED_UP_MAX = 1_000;

    private static final int IDS_PER_REQUEST = 100;

    private final Client client;
    private final Map<String, MemberDocument> members = new HashMap<>();
    /** Whether the swarm is larger than its first page. */
    private boolean more;

    private @Nullable Map<String, String> names;

    WriterNames(Client client) {
        this.client = client;
    }

    /** Returns the writers with these identities, separated by commas. */
    String of(List<String> identities) {
        return identities.stream().map(this::name).collect(Collectors.joining(","));
    }

    /** Looks up those of some writers that are not on the first page of members. Others there are shown by id. */
    void lookUp(Stream<String> identities) {
        List<String> ids = identities.map(WriterNames::id).distinct().toList();
        if (ids.isEmpty()) {
            return;
        }
        Map<String, String> known = names();
        List<String> unknown = ids.stream()
                .filter(id -> more && !known.containsKey(id))
                .limit(LOOKED_UP_MAX)
                .toList();
        for (int from = 0; from < unknown.size(); from += IDS_PER_REQUEST) {
            read("?id=" + String.join(",", unknown.subList(from, Math.min(unknown.size(), from + IDS_PER_REQUEST))));
        }
        names = names(members.values());
    }

    private String name(String identity) {
        return names().getOrDefault(id(identity), id(identity));
    }

    private static String id(String identity) {
        return identity.substring(0, Math.min(ID_DIGITS, identity.length()));
    }

    private Map<String, String> names() {
        if (names == null) {
            try {
                more = read("").next() != null;
            } catch (Failure e) {
                if (!e.is("role")) { // a team sees no members, and gets their ids
                    throw e;
                }
            }
            names = names(members.values());
        }
        return names;
    }

    private MembersDocument read(String query) {
        MembersDocument page = client.get("/v1/members" + query, MembersDocument.class);
        page.members().forEach(member -> members.put(member.id(), member));
        return page;
    }

    private static Map<String, String> names(Collection<MemberDocument> members) {
        Map<String, Long> counts =
                members.stream().collect(Collectors.groupingBy(MemberDocument::name, Collectors.counting()));
        Map<String, String> names = new HashMap<>();
        for (MemberDocument member : members) {
            if (counts.getOrDefault(member.name(), 0L) == 1 && isUnambiguous(member.name())) {
                names.put(member.id(), member.name());
            }
        }
        return names;
    }

    /** Returns whether a name cannot be mistaken for an id, a list or {@code self}. */
    private static boolean isUnambiguous(String name) {
        return name.matches("[^\\s,]+")
                && name.equals(Display.line(name))
                && !name.equals("self")
                && !name.matches("\\p{XDigit}{16}|\\p{XDigit}{32}");
    }
}
