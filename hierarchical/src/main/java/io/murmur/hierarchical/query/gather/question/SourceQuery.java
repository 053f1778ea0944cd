package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an agent that stores a large value: the one with the lowest id. */
public record SourceQuery(Hash content) implements GatherQuery<Optional<Contact>> {
    @Override
    public String kind() {
        return "holders";
    }

    @Override
    public boolean asksEveryAgent() {
        return true;
    }

    @Override
    public Optional<Contact> empty() {
        return Optional.empty();
    }

    /** The state has no record of what the host stores. */
    @Override
    public Optional<Contact> answer(GroupState group) {
        return empty();
    }

    @Override
    public Optional<Contact> answer(GroupState group, AgentContext agent) {
        return agent.content(content) == null
                ? empty()
                : Optional.of(new Contact(agent.id(), agent.self().address()));
    }

    @Override
    public Optional<Contact> merge(Optional<Contact> one, Optional<Contact> other) {
        return Stream.concat(one.stream(), other.stream()).min(Comparator.comparingLong(Contact::id));
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(Queries.SOURCE).hash(content);
    }

    @Override
    public void write(RecordWriter to, Optional<Contact> source) {
        to.u8(source.isPresent() ? 1 : 0);
        source.ifPresent(agent -> to.u64(agent.id()).address(agent.address()));
    }

    @Override
    public Optional<Contact> read(RecordReader from) {
        int count = from.u8();
        from.check(count <= 1);
        return count == 1 ? Optional.of(Contact.read(from)) : empty();
    }
}
