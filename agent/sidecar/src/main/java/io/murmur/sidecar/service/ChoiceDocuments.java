package io.murmur.sidecar.service;

import java.util.List;

/** What the API says about agents that are chosen for a task. */
public final class ChoiceDocuments {
    private ChoiceDocuments() {}

    /**
     * The agents for a task.
     *
     * @param agents the best first
     * @param of how many agents there were to choose from
     * @param root the root of the state by which they were chosen; agents with the same root and members choose the same
     */
    public record ChosenAgentsDocument(List<ChosenDocument> agents, int of, String root) {}

    /**
     * An agent that is chosen.
     *
     * @param id 16 hexadecimal digits
     * @param name chosen by its operator
     * @param zone where it is; empty if it does not say
     * @param address for the datagrams of other agents
     * @param score the mean of its scores by their weights, 0 to 1
     * @param why its score by each criterion
     */
    public record ChosenDocument(
            String id, String name, String zone, String address, double score, List<ScoreDocument> why) {}

    /**
     * How good an agent is by one criterion.
     *
     * @param by {@code load} or {@code latency}
     * @param score from 0 to 1, which is the best; 0 for an agent that does not tell it
     */
    public record ScoreDocument(String by, double score) {}
}
