package io.murmur.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.util.List;

/** Chooses agents for a task. Agents that see the same members and facts make the same choice. Immutable. */
public final class AgentChoice {
    private final Connection agent;
    private final Request request;

    /**
     * A chosen agent.
     *
     * @param id its id
     * @param name its name
     * @param zone its zone; empty if it has none
     * @param score the weighted mean of its scores, from 0 to 1
     */
    public record Chosen(String id, String name, String zone, double score) {
        private static Chosen of(JsonNode document) {
            return new Chosen(
                    document.path("id").asText(),
                    document.path("name").asText(),
                    document.path("zone").asText(),
                    document.path("score").asDouble());
        }
    }

    /**
     * The result of a choice.
     *
     * @param agents best first
     * @param coverage the agents that were considered; if it is partial, another agent may choose differently
     */
    public record Result(List<Chosen> agents, Coverage coverage) {}

    /** Use {@link io.murmur.client.MurmurClient#choose} instead. */
    public AgentChoice(Connection agent) {
        this(agent, Request.get("choose"));
    }

    private AgentChoice(Connection agent, Request request) {
        this.agent = agent;
        this.request = request;
    }

    /** Ranks agents by comma-separated criteria, such as {@code load:3,queue:2:low}. By default they rank equally. */
    public AgentChoice by(String criteria) {
        return new AgentChoice(agent, request.with("by", criteria));
    }

    /** Adds a tag condition, such as {@code role=db} or {@code role!=db}. */
    public AgentChoice where(String condition) {
        return new AgentChoice(agent, request.where(List.of(condition)));
    }

    /** Names the task. The name breaks ties between agents, differently for each task. */
    public AgentChoice forTask(String task) {
        return new AgentChoice(agent, request.with("task", task));
    }

    /** Returns up to {@code count} agents: 1 to 100. */
    public Result best(int count) {
        JsonNode document = agent.send(request.with("count", String.valueOf(count)));
        return new Result(Json.list(document.path("agents"), Chosen::of), Json.coverage(document));
    }
}
