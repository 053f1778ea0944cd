package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Counts members by the value of one property. It leaves out an ephemeral member that has no value yet. */
public record TallyQuery(MemberFilter filter, By by) implements PagedQuery<TallyQuery.Row> {
    /** The property. The order of the constants is part of the wire format. */
    public enum By {
        /** The name of the member's {@link Status}. */
        STATUS,
        /** Its {@link MemberFacts#keys}, separated by commas. */
        KEYS,
        /** Its {@link MemberFacts#authority}. */
        AUTHORITY
    }

    /**
     * The members that have one value.
     *
     * @param example the one with the lowest id, so that a message can name it
     */
    public record Row(String value, int count, Member example) {}

    @Override
    public String kind() {
        return "tally";
    }

    @Override
    public int limit() {
        return LIMIT_MAX;
    }

    @Override
    public Page<Row> answer(GroupState group) {
        List<Member> members = filter.select(group);
        List<Row> rows = members.stream()
                .map(member -> new Row(value(member, group), 1, member))
                // some job has always just started, so a change of keys would never see all report
                .filter(row -> !row.example.ephemeral() || !row.value.isEmpty())
                .toList();
        return page(rows, members.size(), MemberFilter.countLive(members));
    }

    private String value(Member member, GroupState group) {
        return switch (by) {
            case STATUS -> member.status().name();
            case AUTHORITY -> group.facts().get(member.id()).authority();
            case KEYS ->
                group.facts().get(member.id()).keys().stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(","));
        };
    }

    @Override
    public Comparator<Row> order() {
        return Comparator.comparing(Row::value);
    }

    @Override
    public Row combine(Row one, Row other) {
        Member example = Long.compareUnsigned(one.example.id(), other.example.id()) <= 0 ? one.example : other.example;
        return new Row(one.value, Fields.sum(one.count, other.count), example);
    }

    @Override
    public void write(RecordWriter to) {
        filter.write(to.u8(Queries.TALLY));
        Fields.constant(to, by);
    }

    static TallyQuery readQuery(RecordReader from) {
        return new TallyQuery(MemberFilter.read(from), Fields.constant(from, By.values()));
    }

    @Override
    public void writeRow(RecordWriter to, Row row) {
        Fields.member(to.text(row.value).u32(row.count), row.example);
    }

    @Override
    public Row readRow(RecordReader from) {
        return new Row(Fields.text(from), Fields.count(from), Fields.member(from));
    }
}
