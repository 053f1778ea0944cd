package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents for choosing agents. */
public final class ChoiceDocuments {
    private ChoiceDocuments() {}

    /**
     * The agents chosen for a task.
     *
     * @param agents the chosen agents, best first
     * @param of the number of candidates
     * @param root the root of this agent's state; within a flat swarm or a group, agents with the same root and members
     *     make the same choice
     * @param coverage whom the candidates were drawn from; another agent may choose differently if it is partial
     */
    public record ChosenAgentsDocument(
            List<ChosenDocument> agents,
            int of,
            String root,
            @Nullable CoverageDocument coverage) {}

    /**
     * A chosen agent.
     *
     * @param id the agent's id, 16 hexadecimal digits
     * @param name the name chosen by its operator
     * @param zone its zone; empty if it has none
     * @param address its gossip address
     * @param score the weighted mean of its scores, from 0 to 1
     * @param why its score for each criterion
     */
    public record ChosenDocument(
            String id, String name, String zone, String address, double score, List<ScoreDocument> why) {}

    /**
     * An agent's score for one criterion.
     *
     * @param by {@code load}, {@code latency}, or the name of a reported number
     * @param score from 0 (worst) to 1 (best); 0 if the agent does not publish this criterion
     * @param value the number that the agent reported; absent if it has none, and for load and latency
     */
    public record ScoreDocument(
            String by, double score, @Nullable BigDecimal value) {}
}
