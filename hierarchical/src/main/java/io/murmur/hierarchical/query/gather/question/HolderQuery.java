package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/**
 * Counts the agents that have an entry, or a later one for its key, and its large value if it has one.
 *
 * @param key the entry's {@link Entry#key}
 */
public record HolderQuery(Hash key, long version) implements GatherQuery<Integer> {
    @Override
    public String kind() {
        return "holders";
    }

    @Override
    public boolean asksEveryAgent() {
        return true;
    }

    @Override
    public Integer empty() {
        return 0;
    }

    @Override
    public Integer answer(GroupState group) {
        Entry entry = group.state().get(key);
        return entry != null && entry.version() >= version ? 1 : 0;
    }

    @Override
    public Integer answer(GroupState group, AgentContext agent) {
        Entry entry = group.state().get(key);
        boolean lacksValue =
                entry != null && entry.kind() == Kind.REFERENCE && agent.content(entry.reference()) == null;
        return lacksValue ? 0 : answer(group);
    }

    @Override
    public Integer merge(Integer one, Integer other) {
        return Fields.sum(one, other);
    }

    @Override
    public boolean isPossible(Integer holders, int agents) {
        return holders <= agents;
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(Queries.HOLDERS).hash(key).u64(version);
    }

    @Override
    public void write(RecordWriter to, Integer holders) {
        to.u32(holders);
    }

    @Override
    public Integer read(RecordReader from) {
        return Fields.count(from);
    }
}
