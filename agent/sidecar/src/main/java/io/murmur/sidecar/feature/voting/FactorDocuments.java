package io.murmur.sidecar.feature.voting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies for weight factors. Their comments become the descriptions in the OpenAPI document. */
public final class FactorDocuments {
    private FactorDocuments() {}

    /**
     * A weight rule with factors.
     *
     * @param factors up to eight
     * @param deductible the most that they deduct from all voters together, in percent of the weight by stake
     */
    public record FactorRuleDocument(List<FactorDocument> factors, double deductible) {}

    /**
     * One factor of a weight rule.
     *
     * @param name such as {@code presence}
     * @param percent the part of its weight that a voter loses with a score of 0
     * @param halfLife the time in which a score moves halfway to the measured value, such as {@code 7d}
     */
    public record FactorDocument(String name, int percent, String halfLife) {}

    /**
     * A voter's score for one factor.
     *
     * @param factor its name
     * @param score in percent; it determines the current weight
     * @param measured in percent: the value towards which the score will move; absent until the blocks show it
     */
    public record FactorScoreDocument(
            String factor, double score, @Nullable Double measured) {}

    /**
     * Which voters support weight factors.
     *
     * @param agents the current voters, and the agents with a voter's passport
     * @param support the text of the file that {@code murmur ca found --support} reads
     */
    public record SupportDocument(List<SupporterDocument> agents, String support) {}

    /**
     * Whether an agent supports weight factors.
     *
     * @param id the agent's id
     * @param name the agent's name; absent if this agent does not know it
     * @param supports false if it has not responded: it is down or unreachable
     */
    public record SupporterDocument(String id, @Nullable String name, boolean supports) {}
}
