package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Lists members in the unsigned order of their ids.
 *
 * @param after the id of the last member of the previous page; 0 for the first page
 */
public record MemberQuery(MemberFilter filter, long after, int limit) implements PagedQuery<MemberQuery.Row> {
    public MemberQuery {
        PagedQuery.requireLimit(limit);
    }

    /** A member, the group that lists it, and its {@link MemberFacts#tags} and {@link MemberFacts#keys}. */
    public record Row(Member member, long group, Map<String, String> tags, List<Integer> keys) {}

    @Override
    public String kind() {
        return "members";
    }

    @Override
    public Page<Row> answer(GroupState group) {
        List<Member> members = filter.select(group);
        List<Row> rows = new ArrayList<>();
        for (Member member : members) {
            if (Long.compareUnsigned(member.id(), after) > 0) {
                MemberFacts facts = group.facts().get(member.id());
                rows.add(new Row(member, group.group(), facts.tags(), facts.keys()));
            }
        }
        return page(rows, members.size(), MemberFilter.countLive(members));
    }

    @Override
    public Comparator<Row> order() {
        return (one, other) -> Long.compareUnsigned(one.member.id(), other.member.id());
    }

    /** Two groups list an agent that was declared dead in one and has joined the other. */
    @Override
    public Row combine(Row one, Row other) {
        if (one.member.status().live() != other.member.status().live()) {
            return one.member.status().live() ? one : other;
        }
        return other.member.overrides(one.member) ? other : one;
    }

    @Override
    public void write(RecordWriter to) {
        filter.write(to.u8(Queries.MEMBERS));
        to.u64(after).u16(limit);
    }

    static MemberQuery readQuery(RecordReader from) {
        return new MemberQuery(MemberFilter.read(from), from.u64(), from.u16());
    }

    @Override
    public void writeRow(RecordWriter to, Row row) {
        Fields.member(to, row.member);
        Fields.tags(to.u64(row.group), row.tags);
        Fields.list(to, row.keys, RecordWriter::u16);
    }

    @Override
    public Row readRow(RecordReader from) {
        return new Row(Fields.member(from), from.u64(), Fields.tags(from), Fields.list(from, RecordReader::u16));
    }
}
