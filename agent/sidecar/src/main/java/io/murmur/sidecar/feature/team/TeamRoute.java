package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.http.Route;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kinds of route that a team may use, by where they have names. */
enum TeamRoute {
    /** Has none. The ids of calls and workers are bound to their caller's name. */
    PLAIN(),
    ENTRIES("key", "keyBase64"),
    MERGING("name"),
    LEDGER("key", "lock", "next"),
    SESSIONS(),
    WORKERS(),
    SERVICES("name");

    private static final Map<String, TeamRoute> ALL = new HashMap<>();

    static {
        allow(PLAIN, "GET", "application version access health health/ready health/live");
        allow(PLAIN, "POST", "calls call-streams call-channels call-responses/{id}");
        allow(PLAIN, "DELETE", "workers/{id}");
        allow(WORKERS, "GET", "calls/{service}");
        allow(SERVICES, "GET", "services services/{service} services/{service}/watch");
        allow(ENTRIES, "GET", "entries entries/{key} watch");
        allow(ENTRIES, "PUT DELETE", "entries/{key}");
        allow(ENTRIES, "POST DELETE", "entries");
        allow(LEDGER, "GET", "ledger ledger-watch locks locks-watch");
        allow(LEDGER, "POST", "ledger");
        allow(LEDGER, "GET PUT DELETE", "ledger/{key} locks/{lock}");
        allow(SESSIONS, "GET POST", "sessions");
        allow(SESSIONS, "PUT DELETE", "sessions/{session}");
        allow(MERGING, "GET", "sets maps maxima minima counters");
        for (String value :
                List.of("sets/{set}", "maps/{map}", "maxima/{maximum}", "minima/{minimum}", "counters/{counter}")) {
            allow(MERGING, "GET POST", value);
            allow(MERGING, "GET", value + "/watch");
        }
        allow(MERGING, "DELETE", "counters/{counter}");
        allow(MERGING, "GET PUT DELETE", "sets/{set}/elements/{element} maps/{map}/fields/{field}");
    }

    /** The components of its documents that hold stored names. */
    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
    final Set<String> components;

    TeamRoute(String... components) {
        this.components = Set.of(components);
    }

    private static void allow(TeamRoute kind, String methods, String paths) {
        for (String method : methods.split(" ", -1)) {
            for (String path : paths.split(" ", -1)) {
                ALL.put(method + " /v1/" + path, kind);
            }
        }
    }

    /** Returns null if teams may not use a route, which is so for every new one. */
    static @Nullable TeamRoute of(Route route) {
        return ALL.get(route.method() + " " + route.path());
    }

    boolean isGossip() {
        return this == ENTRIES || this == MERGING;
    }
}
