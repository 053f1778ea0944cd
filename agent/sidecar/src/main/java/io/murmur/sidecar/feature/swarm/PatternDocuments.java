package io.murmur.sidecar.feature.swarm;

import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.PatternWatch;
import java.util.List;

/** The JSON documents of swarm-wide patterns. */
public final class PatternDocuments {
    private PatternDocuments() {}

    /**
     * The collective behaviour that this agent observes.
     *
     * @param patterns the active patterns; one is dropped when it has not been observed for a minute
     */
    public record PatternsDocument(List<PatternDocument> patterns) {
        static PatternsDocument of(Node node) {
            return new PatternsDocument(node.patterns().current().stream()
                    .map(current -> PatternDocument.of(current, node))
                    .toList());
        }
    }

    /**
     * A behaviour that several agents show together.
     *
     * @param kind lockstep, cascade, convergence, split, anomaly or herding
     * @param subject the name of the agents' keys that it concerns; empty if there is none
     * @param agents the number of agents involved
     * @param example the id of one of them
     * @param name the name of that agent; empty if unknown
     * @param since when this agent first observed it
     * @param text a human-readable description
     */
    public record PatternDocument(
            String kind, String subject, int agents, String example, String name, String since, String text) {
        private static PatternDocument of(PatternWatch.Current current, Node node) {
            Pattern pattern = current.pattern();
            Member member = node.view().roster().find(pattern.example());
            return new PatternDocument(
                    pattern.kind().word(),
                    pattern.subject(),
                    pattern.agents(),
                    Encodings.hex(pattern.example()),
                    member == null ? "" : member.name(),
                    current.since().toString(),
                    PatternWatch.describe(pattern));
        }
    }
}
