package io.murmur.hierarchical.query.aggregate.publish;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.aggregate.AggregateKey;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Definitions;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the published aggregates in turn, and writes their results. It exists only at the leader of the swarm, and
 * keeps nothing that its successor would need.
 */
public final class TotalPublisher {
    /** The least time between the starts of two gathers of one aggregate. */
    private static final long INTERVAL_NANOS = 5_000_000_000L;

    private static final long WITHIN_NANOS = 4_000_000_000L;
    /** Hosts number their gathers from 1. */
    private static final long GATHER_NUMBER = 0;

    private final AgentContext local;
    private final long leadsSinceMillis;
    private final Definitions definitions = new Definitions();
    /** The latest gather of each aggregate, oldest first. */
    private final List<Round> rounds = new ArrayList<>(0);

    private static final class Round {
        final Definition definition;
        final long startNanos;
        /** Null once its result has been handled. */
        Gather.@Nullable Pending<Total> pending;

        Round(Definition definition, long startNanos, Gather.Pending<Total> pending) {
            this.definition = definition;
            this.startNanos = startNanos;
            this.pending = pending;
        }
    }

    public TotalPublisher(AgentContext local) {
        this.local = local;
        this.leadsSinceMillis = local.wallMillis();
    }

    /** Runs once per report interval. Starts at most one gather and deletes at most one result, to spread the load. */
    public void tick(Supplier<Gather> gather) {
        List<Definition> published = definitions.published(local.state());
        rounds.removeIf(round -> !published.contains(round.definition));
        rounds.forEach(this::collect);
        definitions.results(local.state()).stream()
                .filter(name -> published.stream()
                        .noneMatch(definition -> definition.name().equals(name)))
                .findFirst()
                .ifPresent(name -> local.write(AggregateKey.RESULT.of(name), null));
        Definition due = due(published);
        if (due != null) {
            rounds.removeIf(round -> round.definition.equals(due));
            rounds.add(new Round(
                    due,
                    local.nowNanos(),
                    gather.get().start(GATHER_NUMBER, new AggregateQuery(due, 0), WITHIN_NANOS)));
        }
    }

    /** Returns an aggregate that has had no gather, or else the one that has waited longest, or null. */
    private @Nullable Definition due(List<Definition> published) {
        for (Definition definition : published) {
            if (rounds.stream().noneMatch(round -> round.definition.equals(definition))) {
                return definition;
            }
        }
        Round oldest = rounds.isEmpty() ? null : rounds.getFirst();
        return oldest != null && local.nowNanos() - oldest.startNanos >= INTERVAL_NANOS ? oldest.definition : null;
    }

    private void collect(Round round) {
        Gathered<Total> result = round.pending == null ? null : round.pending.result();
        if (result == null) {
            return;
        }
        round.pending = null;
        if (result.outcome() == Gathered.Outcome.THROTTLED) {
            return; // it covers only this agent's group, so the last result is the better one
        }
        long nowMillis = local.wallMillis();
        PublishedTotal last = PublishedTotal.find(
                local.state(), round.definition, nowMillis, local.tools().hasher());
        long startMillis = nowMillis - (local.nowNanos() - round.startNanos) / NANOS_PER_MILLI;
        PublishedTotal next = new PublishedTotal(round.definition, startMillis, result.coverage(), result.answer());
        if (last == null || next.replaces(last, leadsSinceMillis)) {
            local.write(AggregateKey.RESULT.of(round.definition.name()), next.encode());
        }
    }
}
