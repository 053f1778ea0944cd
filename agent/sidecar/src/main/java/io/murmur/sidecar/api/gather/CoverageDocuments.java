package io.murmur.sidecar.api.gather;

import io.murmur.config.text.Formats;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The JSON document for the coverage of an answer. */
public final class CoverageDocuments {
    private CoverageDocuments() {}

    /**
     * The part of the swarm that an answer covers.
     *
     * @param scope what the answer is about: "swarm", or "group" if only this agent's group was requested
     * @param agents the number of live agents that it covers, whether or not they match the request
     * @param groups the number of groups that it covers; 1 in a flat swarm
     * @param missingGroups a lower bound of the number of groups that are lost or did not respond
     * @param missingAgents the number of agents that were asked individually and did not respond
     * @param partial whether the answer may lack agents of its scope
     * @param reason why it is partial: {@code missing} groups or agents, a {@code changing} tree, an agent that is
     *     {@code cut_off} from the top, a {@code throttled} request, or a filter that is {@code too_large}; absent if
     *     it is whole
     * @param ageMillis the age of the oldest part of the answer, at most
     */
    public record CoverageDocument(
            String scope,
            int agents,
            int groups,
            int missingGroups,
            int missingAgents,
            boolean partial,
            @Nullable String reason,
            long ageMillis) {
        private static final String SWARM = "swarm";
        private static final String GROUP = "group";

        /** Describes the result of a gather. */
        public static CoverageDocument of(Gathered<?> result) {
            return of(
                    result.coverage(),
                    result.outcome(),
                    Duration.ofNanos(result.durationNanos()).toMillis());
        }

        /** Describes an answer about the swarm. */
        public static CoverageDocument of(Coverage coverage, Gathered.Outcome outcome, long ageMillis) {
            String reason = switch (outcome) {
                case WHOLE -> null;
                case PARTIAL -> coverage.missingGroups() > 0 || coverage.missingAgents() > 0 ? "missing" : "changing";
                case CUT_OFF, THROTTLED, TOO_LARGE -> Encodings.lower(outcome);
            };
            return new CoverageDocument(
                    SWARM,
                    coverage.agents(),
                    coverage.groups(),
                    coverage.missingGroups(),
                    coverage.missingAgents(),
                    reason != null,
                    reason,
                    ageMillis);
        }

        /** Describes an answer from the agent's own roster, which in a flat swarm lists everybody. */
        public static CoverageDocument ofRoster(int agents, boolean hierarchical) {
            return new CoverageDocument(hierarchical ? GROUP : SWARM, agents, 1, 0, 0, false, null, 0);
        }

        /** Describes such an answer of a running agent. That of a flat one is partial while it awaits members. */
        public static CoverageDocument ofRoster(int agents, Node node) {
            boolean hierarchical = node.config().hierarchical();
            return hierarchical || !node.view().awaitsMembers()
                    ? ofRoster(agents, hierarchical)
                    : of(Coverage.ofGroup(agents), Gathered.Outcome.PARTIAL, 0);
        }

        /**
         * Returns this coverage for a sum or count. If half of the lasting members of a flat swarm or a single group
         * are dead, they are as likely to be running on the other side of a partition.
         */
        public CoverageDocument ofTotal(Node node) {
            View view = node.view();
            return partial || view.hasMajority() || groups > 1 || coversGroupOnly()
                    ? this
                    : new CoverageDocument(
                            scope, agents, groups, 0, view.roster().dead(), true, "missing", ageMillis);
        }

        /** Returns whether the answer is about the agent's group only, as was requested. */
        public boolean coversGroupOnly() {
            return scope.equals(GROUP);
        }

        /** Returns this coverage for an answer that has been kept for some time. */
        public CoverageDocument olderBy(long millis) {
            return new CoverageDocument(
                    scope, agents, groups, missingGroups, missingAgents, partial, reason, ageMillis + millis);
        }

        /** Explains a partial answer in one line: whom it covers, and why no more. */
        public String explanation() {
            String why = switch (String.valueOf(reason)) {
                case "missing" ->
                    (missingGroups > 0 ? Formats.count(missingGroups, "group") : "")
                            + (missingGroups > 0 && missingAgents > 0 ? " and " : "")
                            + (missingAgents > 0 ? Formats.count(missingAgents, "agent") : "")
                            + " did not respond";
                case "changing" -> "members are restarting, or groups are being formed or split; retry shortly";
                case "cut_off" -> "the top of the tree did not respond in time";
                case "throttled" -> "the swarm is answering too many requests; retry shortly";
                case "too_large" -> "the filter is too long to send to other groups";
                default -> String.valueOf(reason);
            };
            return "it covers " + Formats.count(agents, "agent") + " in " + Formats.count(groups, "group")
                    + ", because " + why;
        }
    }
}
