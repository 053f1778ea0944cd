package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Total;
import io.murmur.hierarchical.query.aggregate.TotalVerifier;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the readings of all live agents under one name. Every agent that responds signs its total.
 *
 * @param proven the agent from whose reading a proof should lead to the top, or 0
 */
public record AggregateQuery(Definition definition, long proven) implements SignedQuery<Total> {
    @Override
    public String kind() {
        return "aggregate";
    }

    @Override
    public Total empty() {
        return Total.empty(definition);
    }

    @Override
    public Total answer(GroupState group) {
        return Total.of(definition, group.roster(), group.facts(), proven);
    }

    @Override
    public Total merge(Total one, Total other) {
        return one.merge(other);
    }

    @Override
    public Total sign(Total total, int agents, boolean partial, AgentContext local) {
        return total.sign(definition, agents, partial, local);
    }

    @Override
    public boolean isSigned(Total total) {
        return total.step() != null;
    }

    @Override
    public @Nullable Total accept(Total response, long responder, int agents, AgentContext local) {
        return TotalVerifier.of(definition, local).accept(response, responder, agents, proven);
    }

    @Override
    public void write(RecordWriter to) {
        definition.write(to.u8(Queries.AGGREGATE));
        to.u64(proven);
    }

    @Override
    public void write(RecordWriter to, Total total) {
        total.write(to);
    }

    @Override
    public Total read(RecordReader from) {
        return Total.read(definition, from);
    }
}
