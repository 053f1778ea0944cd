package io.murmur.client.aggregate;

import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The swarm's aggregates, and the values that this agent reports to them. Immutable and thread-safe. */
public final class Aggregates {
    private static final int DECIMAL_PLACES = 6;

    private final Connection agent;
    private final boolean acceptsPart;

    /** Use {@link io.murmur.client.MurmurClient#aggregates} instead. */
    public Aggregates(Connection agent) {
        this(agent, false);
    }

    private Aggregates(Connection agent, boolean acceptsPart) {
        this.agent = agent;
        this.acceptsPart = acceptsPart;
    }

    /** Returns a view whose {@link #get} and {@link #watch} also deliver figures that cover only a part of the swarm. */
    public Aggregates acceptingPartial() {
        return new Aggregates(agent, true);
    }

    /** Defines an aggregate with count, sum, mean and extremes. */
    public void define(String name) {
        define(new AggregateDefinition(name, "plain", false));
    }

    /** Defines an aggregate, or changes its definition. */
    public void define(AggregateDefinition definition) {
        agent.send(Request.put("aggregates", definition.name())
                .with("with", definition.shape())
                .with("publish", String.valueOf(definition.isPublished()))
                .idempotent());
    }

    /** Deletes a definition, if it exists. Agents keep their values. */
    public void delete(String name) {
        agent.send(Request.delete("aggregates", name).tolerating("not-found").idempotent());
    }

    /** Lists the definitions. */
    public List<AggregateDefinition> list() {
        return Json.list(agent.send(Request.get("aggregates")).path("aggregates"), AggregateDefinition::of);
    }

    /**
     * Returns the figures over all live agents. In a tree this asks every group, unless the aggregate is published.
     * If they stay partial, it fails with the kind {@code partial}.
     *
     * @param quantiles fractions from 0 to 1, for a histogram; by default 0.5, 0.9, 0.95 and 0.99
     */
    public Aggregate get(String name, double... quantiles) {
        return Aggregate.of(agent.send(figures(Request.get("aggregates", name), quantiles)));
    }

    /** Watches the figures: the current ones, then each change. Partial ones are skipped. */
    public Watch<Aggregate> watch(String name, double... quantiles) {
        Request request = figures(Request.get("aggregates", name, "watch"), quantiles);
        return agent.watchState(request, "aggregate", Aggregate::of);
    }

    private Request figures(Request request, double... quantiles) {
        return request.with("quantiles", join(quantiles)).with("partial", acceptsPart ? "true" : "");
    }

    private static String join(double... quantiles) {
        return Arrays.stream(quantiles)
                .mapToObj(one -> BigDecimal.valueOf(one).toPlainString())
                .collect(Collectors.joining(","));
    }

    /**
     * Reports this agent's number, which lasts until it is replaced or withdrawn, or the agent stops. If the agent cannot
     * write at the moment, this throws, but the agent keeps the number and writes it later.
     *
     * @param value the agent rounds it to six decimal places
     */
    public void report(String name, BigDecimal value) {
        agent.send(Request.put("aggregates", name, "value")
                .withBody(value.toString())
                .idempotent());
    }

    /**
     * Reports a number, rounded to six decimal places.
     *
     * @throws IllegalArgumentException if it is not finite
     */
    public void report(String name, double value) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("a reported number must be finite, not " + value);
        }
        report(name, BigDecimal.valueOf(value).setScale(DECIMAL_PLACES, RoundingMode.HALF_EVEN));
    }

    /** Reports a text, for an aggregate of the shape {@code text}. */
    public void reportText(String name, String text) {
        agent.send(Request.put("aggregates", name, "value")
                .with("text", "true")
                .withBody(text)
                .idempotent());
    }

    /** Withdraws this agent's value, if it has one. */
    public void withdraw(String name) {
        agent.send(Request.delete("aggregates", name, "value").idempotent());
    }
}
