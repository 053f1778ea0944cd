package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks a member as left in every group that lists it as dead. The answer is the member as it was found, or null. If
 * several groups list it, a dead one takes precedence, then a live one. Repeating the query is harmless.
 */
public record ForgetQuery(long id) implements GatherQuery<Optional<Member>> {
    @Override
    public String kind() {
        return "forget";
    }

    @Override
    public Optional<Member> empty() {
        return Optional.empty();
    }

    @Override
    public Optional<Member> answer(GroupState group) {
        return Optional.ofNullable(group.roster().find(id));
    }

    @Override
    public List<Member> claims(GroupState group) {
        Member member = group.roster().find(id);
        return member != null && member.status() == Status.DEAD ? List.of(member.with(Status.LEFT)) : List.of();
    }

    @Override
    public Optional<Member> merge(Optional<Member> one, Optional<Member> other) {
        return Stream.concat(one.stream(), other.stream()).min(Comparator.comparingInt(ForgetQuery::precedence));
    }

    private static int precedence(Member member) {
        return member.status() == Status.DEAD ? 0 : member.status().live() ? 1 : 2;
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(Queries.FORGET).u64(id);
    }

    @Override
    public void write(RecordWriter to, Optional<Member> found) {
        Fields.flag(to, found.isPresent());
        found.ifPresent(member -> Fields.member(to, member));
    }

    @Override
    public Optional<Member> read(RecordReader from) {
        return Fields.flag(from) ? Optional.of(Fields.member(from)) : Optional.empty();
    }
}
