package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Describes one unit or group, its ancestors and its children. Only the groups below it contribute, so the answer is
 * bounded by the fan-out.
 */
public record UnitQuery(long unit) implements GatherQuery<UnitQuery.Answer> {
    /** The most units, and the most members, of an answer. Together they fit into the parts of one response. */
    public static final int ROWS_MAX = 160;

    private static final Comparator<Unit> HIGHEST_FIRST =
            Comparator.comparingInt(Unit::level).reversed().thenComparing(Unit::id, Long::compareUnsigned);
    private static final Comparator<Member> LIVE_FIRST = Comparator.comparing(
                    (Member member) -> !member.status().live())
            .thenComparing(Member::id, Long::compareUnsigned);
    /** Groups may know different descriptors of a unit, and only the leader's group knows its name. */
    private static final Comparator<Unit> BEST_INFORMED = Comparator.comparingLong(Unit::term)
            .thenComparing(Unit::leaderName)
            .thenComparingLong(Unit::leader)
            .thenComparing(known -> known.zone().label());

    /**
     * A unit or group. The counts are of the groups that contributed, so those of an ancestor are incomplete.
     *
     * @param leader 0 if unknown
     * @param leaderName empty if the leader is in none of those groups
     */
    public record Unit(
            long id, int level, Zone zone, long term, long leader, String leaderName, int groups, int live, int dead) {}

    /**
     * The part of the tree around a unit; empty if no group is below it.
     *
     * @param units its ancestors, itself and its children, highest first
     * @param members its members if it is a group, the live ones first
     */
    public record Answer(List<Unit> units, List<Member> members) {
        public Answer {
            units = List.copyOf(units);
            members = List.copyOf(members);
        }
    }

    @Override
    public String kind() {
        return "unit";
    }

    @Override
    public Answer empty() {
        return new Answer(List.of(), List.of());
    }

    @Override
    public Answer answer(GroupState group) {
        int level = group.chain().stream().map(Descriptor::group).toList().indexOf(unit);
        if (level < 0) {
            return empty();
        }
        List<Unit> units = group.chain().stream()
                .skip(Math.max(0, level - 1))
                .map(descriptor -> describe(descriptor, group))
                .toList();
        return merge(empty(), new Answer(units, level == 0 ? MemberFilter.ALL.select(group) : List.of()));
    }

    private static Unit describe(Descriptor unit, GroupState group) {
        Contact leader = unit.node(0);
        Member member = leader == null ? null : group.roster().find(leader.id());
        return new Unit(
                unit.group(),
                unit.level(),
                unit.zone(),
                unit.term(),
                leader == null ? 0 : leader.id(),
                member == null ? "" : member.name(),
                1,
                group.roster().live(),
                group.roster().dead());
    }

    @Override
    public Answer merge(Answer one, Answer other) {
        return new Answer(
                union(one.units, other.units, HIGHEST_FIRST, UnitQuery::sum),
                union(one.members, other.members, LIVE_FIRST, (a, b) -> b.overrides(a) ? b : a));
    }

    private static <T> List<T> union(List<T> one, List<T> other, Comparator<T> order, BinaryOperator<T> combine) {
        SortedMap<T, T> rows = new TreeMap<>(order);
        Stream.concat(one.stream(), other.stream()).forEach(row -> rows.merge(row, row, combine));
        return new ArrayList<>(rows.values()).subList(0, Math.min(ROWS_MAX, rows.size()));
    }

    private static Unit sum(Unit one, Unit other) {
        Unit best = Collections.max(List.of(one, other), BEST_INFORMED);
        return new Unit(
                best.id,
                best.level,
                best.zone,
                best.term,
                best.leader,
                best.leaderName,
                Fields.sum(one.groups, other.groups),
                Fields.sum(one.live, other.live),
                Fields.sum(one.dead, other.dead));
    }

    @Override
    public void write(RecordWriter to) {
        to.u8(Queries.UNIT).u64(unit);
    }

    @Override
    public void write(RecordWriter to, Answer answer) {
        Fields.list(to, answer.units, (out, row) -> {
            out.u64(row.id).u8(row.level).text(row.zone.label()).u64(row.term);
            out.u64(row.leader).text(row.leaderName);
            out.u32(row.groups).u32(row.live).u32(row.dead);
        });
        Fields.list(to, answer.members, Fields::member);
    }

    @Override
    public Answer read(RecordReader from) {
        return new Answer(Fields.list(from, UnitQuery::readUnit), Fields.list(from, Fields::member));
    }

    private static Unit readUnit(RecordReader from) {
        return new Unit(
                from.u64(),
                from.u8(),
                new Zone(Fields.text(from)),
                from.u64(),
                from.u64(),
                from.sized(Member.NAME_BYTES_MAX).text(),
                Fields.count(from),
                Fields.count(from),
                Fields.count(from));
    }
}
