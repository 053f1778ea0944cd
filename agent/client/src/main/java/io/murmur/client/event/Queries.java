package io.murmur.client.event;

import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Request;
import io.murmur.client.internal.ServerEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Asks the running agents, and answers their queries from this program. Immutable and thread-safe. */
public final class Queries {
    private final Connection agent;
    private final Audience audience;

    /** Use {@link io.murmur.client.MurmurClient#queries} instead. */
    public Queries(Connection agent) {
        this(agent, Audience.ALL);
    }

    private Queries(Connection agent, Audience audience) {
        this.agent = agent;
        this.audience = audience;
    }

    /** Returns a view that asks only the agents in a zone and its subzones. */
    public Queries inZone(String zone) {
        return new Queries(agent, audience.inZone(zone));
    }

    /** Returns a view that asks only the agents that also meet a tag condition, such as {@code role=web}. */
    public Queries where(String condition) {
        return new Queries(agent, audience.where(condition));
    }

    /**
     * Sends a query, and waits until all agents have responded or the time has elapsed.
     *
     * @param payload up to 512 bytes
     * @param within at most a minute
     */
    public QueryResult ask(String name, byte[] payload, Duration within) {
        return QueryResult.of(agent.send(audience.post("queries", name, payload).within(within)));
    }

    /** Sends a query with a string as UTF-8. */
    public QueryResult ask(String name, String payload, Duration within) {
        return ask(name, payload.getBytes(StandardCharsets.UTF_8), within);
    }

    /**
     * Answers the queries with a name in the background, until the responder is closed. The handler runs on up to 64
     * threads at once. If it throws, the failure is logged and the query gets no response from this agent.
     */
    public Responder serve(String name, Function<Query, String> handler) {
        return Responder.start(agent, listen(name), query -> respond(query, handler.apply(query)));
    }

    /**
     * Watches the queries with a name, so that this program can {@link #respond} to them. Several programs at one agent
     * take turns. Queries that arrive while the watch reconnects are missed.
     */
    public Watch<Query> listen(String name) {
        return agent.watch(new Arrivals<>(Request.get("queries", name), Queries::query));
    }

    private static Optional<Query> query(ServerEvent event) {
        return event.name().equals("query") ? Optional.of(Query.of(event.data())) : Optional.empty();
    }

    /**
     * Responds to a query with up to 899 bytes, in the query's trace. Returns false if it has expired, or already has a
     * response.
     */
    public boolean respond(Query query, byte[] value) {
        Request request =
                Request.post("query-responses", query.id()).withBody(value).tolerating("query-expired", "answered");
        Connection traced = query.traceparent().isEmpty() ? agent : agent.within(query.traceparent());
        return !traced.send(request).isMissingNode();
    }

    /** Responds with a string as UTF-8. */
    public boolean respond(Query query, String value) {
        return respond(query, value.getBytes(StandardCharsets.UTF_8));
    }
}
