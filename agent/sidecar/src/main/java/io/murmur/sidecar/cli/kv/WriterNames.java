package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.swarm.MemberDocuments.MembersDocument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats the writers of a key: by name where that is unambiguous, otherwise by id. The result is valid for
 * {@code --writers}.
 */
final class WriterNames {
    private static final int ID_DIGITS = 16;

    private final Client client;
    private @Nullable Map<String, String> names;

    WriterNames(Client client) {
        this.client = client;
    }

    /** Returns the writers with these identities, separated by commas. */
    String of(List<String> identities) {
        return identities.stream().map(this::name).collect(Collectors.joining(","));
    }

    private String name(String identity) {
        if (names == null) {
            names = names(
                    Json.read(client.get("/v1/members"), MembersDocument.class).members());
        }
        String id = identity.substring(0, Math.min(ID_DIGITS, identity.length()));
        return names.getOrDefault(id, id);
    }

    private static Map<String, String> names(List<MemberDocument> members) {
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
