package io.murmur.sidecar.feature.trace;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a collected trace lacks, and at which agents. */
final class Gaps {

    private static final int NAMES_MAX = 5;

    /** Each text has a place for the agents' names. */
    enum Kind {
        SILENT("%s did not respond."),
        DEAD("Dead members were not asked: %s."),
        LEFT("%s left the swarm, and took any spans along."),
        BUSY("%s refused: too many traces are being fetched."),
        OFF("No spans are kept by %s: telemetry.traceBuffer is 0."),
        INVALID("%s sent an invalid response."),
        STARTED("%s started or restarted after this trace began."),
        EVICTED("%s may have evicted spans of this trace."),
        TRUNCATED("%s had more spans than one response holds."),
        UNREACHED("The write has not reached %s, or arrived without its trace.");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    private final Map<Kind, List<String>> names = new EnumMap<>(Kind.class);
    private final List<GapDocument> others = new ArrayList<>();

    void add(Kind kind, String agent) {
        names.computeIfAbsent(kind, _ -> new ArrayList<>()).add(agent);
    }

    /** Adds a gap of agents whose names are unknown. */
    void add(String kind, int agents, String sentence) {
        others.add(new GapDocument(kind, agents, sentence));
    }

    List<GapDocument> documents() {
        List<GapDocument> all = new ArrayList<>();
        names.forEach((kind, agents) ->
                all.add(new GapDocument(Encodings.lower(kind), agents.size(), kind.text.replace("%s", list(agents)))));
        all.addAll(others);
        return all;
    }

    private static String list(List<String> agents) {
        String first = agents.stream().sorted().limit(NAMES_MAX).collect(Collectors.joining(", "));
        return agents.size() <= NAMES_MAX ? first : first + " and " + (agents.size() - NAMES_MAX) + " more";
    }
}
