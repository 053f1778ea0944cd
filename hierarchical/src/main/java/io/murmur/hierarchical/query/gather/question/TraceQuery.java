package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;

/** Lists the ids of the agents that keep spans of a trace. */
public record TraceQuery(long traceHigh, long traceLow, int limit) implements PagedQuery<Long> {

    public TraceQuery {
        PagedQuery.requireLimit(limit);
    }

    @Override
    public String kind() {
        return "trace";
    }

    @Override
    public boolean asksEveryAgent() {
        return true;
    }

    /** A group's state has no spans. */
    @Override
    public Page<Long> answer(GroupState group) {
        return empty();
    }

    @Override
    public Page<Long> answer(GroupState group, AgentContext agent) {
        return agent.tracer().hasSpans(traceHigh, traceLow) ? page(List.of(agent.id()), 1, 1) : empty();
    }

    @Override
    public boolean isPossible(Page<Long> answer, int agents) {
        return answer.rows().size() <= answer.matching() && answer.matching() <= agents;
    }

    @Override
    public Comparator<Long> order() {
        return Long::compareUnsigned;
    }

    @Override
    public Long combine(Long one, Long other) {
        return one;
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(Queries.TRACE).u64(traceHigh).u64(traceLow).u16(limit);
    }

    @Override
    public void writeRow(RecordWriter to, Long agent) {
        to.u64(agent);
    }

    @Override
    public Long readRow(RecordReader from) {
        return from.u64();
    }
}
