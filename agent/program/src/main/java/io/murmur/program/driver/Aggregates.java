package io.murmur.program.driver;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.program.Aggregate;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.ValueInterner;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A program's requests for aggregates: gathers in a tree, and local reads in a flat swarm. */
final class Aggregates {
    /** Hosts number their own gathers from 0 upwards. */
    private static final long GATHER_NUMBER = -1;

    private static final long WITHIN_NANOS = 5_000_000_000L;

    /** The names that were requested, and whose responses have not been delivered. */
    private final Set<String> pending = new TreeSet<>();

    private final Map<String, Aggregate> responses = new LinkedHashMap<>();
    private @Nullable FactIndex flatFacts;

    void request(Agent agent, long nowNanos, String name) {
        Definition definition = new Definition(name, Shape.PLAIN, false);
        if (pending.contains(name)) {
            return;
        }
        if (pending.size() == Readings.NAMES_MAX) {
            throw new IllegalArgumentException("at most " + Readings.NAMES_MAX + " aggregates can be pending");
        }
        pending.add(name);
        if (agent.extension() instanceof Hierarchy tree) {
            tree.gather(nowNanos, GATHER_NUMBER, new AggregateQuery(definition, 0), WITHIN_NANOS);
            agent.runPending();
        } else {
            flatFacts = flatFacts == null ? new FactIndex(ValueInterner.NONE) : flatFacts;
            respond(name, Total.of(definition, agent.roster(), flatFacts.current(agent.state()), 0), false);
        }
    }

    /** Returns whether the gather was the program's. */
    boolean onCompleted(GatherEvent.Completed<?> gather) {
        if (gather.number() == GATHER_NUMBER
                && gather.query() instanceof AggregateQuery query
                && gather.result().answer() instanceof Total total) {
            respond(query.definition().name(), total, gather.result().partial());
            return true;
        }
        return false;
    }

    private void respond(String name, Total total, boolean partial) {
        Stats stats = total.summary().stats();
        responses.put(
                name,
                new Aggregate(
                        name,
                        stats.count(),
                        Reading.decimal(stats.sum()).doubleValue(),
                        Reading.decimal(stats.min()).doubleValue(),
                        Reading.decimal(stats.max()).doubleValue(),
                        partial));
    }

    /** Removes and returns the oldest response, or null. */
    @Nullable
    Aggregate poll() {
        if (responses.isEmpty()) {
            return null;
        }
        String name = responses.keySet().iterator().next();
        pending.remove(name);
        return responses.remove(name);
    }

    int responses() {
        return responses.size();
    }

    boolean isIdle() {
        return pending.isEmpty();
    }
}
