package io.murmur.sidecar.swarm;

import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.PatternWatch;
import java.util.List;

/** The documents about what a swarm does as a whole. Their comments are descriptions as well, as in {@link Documents}. */
public final class PatternDocuments {
    private PatternDocuments() {}

    /**
     * What the agents of a swarm do together, as this agent sees it.
     *
     * @param patterns those that last; a pattern ends when it has not been seen for a minute
     */
    public record PatternsDocument(List<PatternDocument> patterns) {
        static PatternsDocument of(Node node) {
            return new PatternsDocument(node.patterns().current().stream()
                    .map(current -> PatternDocument.of(current, node))
                    .toList());
        }
    }

    /**
     * Something that agents do together.
     *
     * @param kind lockstep, cascade, convergence, split, anomaly or herding
     * @param subject the name of the agents' keys that it is about; empty if it is about none
     * @param agents how many take part
     * @param example the id of one of them
     * @param name of that one; empty if this agent does not know it
     * @param since when this agent first saw it
     * @param text the same in words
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
                    Documents.hex(pattern.example()),
                    member == null ? "" : member.name(),
                    current.since().toString(),
                    PatternWatch.words(pattern));
        }
    }
}
