package io.murmur.hierarchical.query.gather.question;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Selects members. Those that have left a group are never selected there, because they may have moved to another.
 *
 * @param zone members in this zone or below it; {@link Zone#NONE} for any
 * @param where conditions on their tags
 * @param name members with this name, in any case; empty for any
 * @param ids members with one of these ids; empty for any
 */
public record MemberFilter(Zone zone, List<Where> where, String name, List<Long> ids, Liveness liveness) {
    /** Selects all members, live or dead. */
    public static final MemberFilter ALL = new MemberFilter(Zone.NONE, List.of(), "", List.of(), Liveness.ANY);

    /** Selects the dead members that may return. */
    public static final MemberFilter DEAD = new MemberFilter(Zone.NONE, List.of(), "", List.of(), Liveness.DEAD);

    /** The number of ids that is sure to fit into a request. */
    public static final int IDS_MAX = 100;

    /** A condition on a member's status. The order of the constants is part of the wire format. */
    public enum Liveness {
        ANY,
        LIVE,
        DEAD;

        boolean matches(Member member) {
            return switch (this) {
                case ANY -> true;
                case LIVE -> member.status().live();
                case DEAD -> member.status() == Status.DEAD && !member.ephemeral();
            };
        }
    }

    public MemberFilter {
        where = List.copyOf(where);
        ids = List.copyOf(ids);
    }

    /** Creates a filter that selects live members, or dead ones too. */
    public MemberFilter(Zone zone, List<Where> where, String name, List<Long> ids, boolean liveOnly) {
        this(zone, where, name, ids, liveOnly ? Liveness.LIVE : Liveness.ANY);
    }

    /** Selects the live members of a zone whose tags meet all conditions. */
    public static MemberFilter live(Zone zone, List<Where> where) {
        return new MemberFilter(zone, where, "", List.of(), Liveness.LIVE);
    }

    /** Selects the members with a name, live or dead. */
    public static MemberFilter named(String name) {
        return new MemberFilter(Zone.NONE, List.of(), name, List.of(), Liveness.ANY);
    }

    /** Selects the members with some ids, live or dead. */
    public static MemberFilter ofIds(List<Long> ids) {
        return new MemberFilter(Zone.NONE, List.of(), "", ids, Liveness.ANY);
    }

    /** Returns the selected members of a group. */
    public List<Member> select(GroupState group) {
        LongFunction<Map<String, String>> tags = id -> group.facts().get(id).tags();
        return group.roster().select(member -> member.status() != Status.LEFT && matches(member, tags));
    }

    /** Returns whether a member meets all conditions. Unlike {@link #select}, accepts one that has left. */
    public boolean matches(Member member, LongFunction<Map<String, String>> tags) {
        return liveness.matches(member)
                && (zone.equals(Zone.NONE) || member.zone().shared(zone) == zone.depth())
                && (name.isEmpty() || name.equalsIgnoreCase(member.name()))
                && (ids.isEmpty() || ids.contains(member.id()))
                && (where.isEmpty() || Where.all(where, tags.apply(member.id())));
    }

    static int countLive(List<Member> members) {
        return (int) members.stream().filter(member -> member.status().live()).count();
    }

    void write(RecordWriter to) {
        Fields.where(to.text(zone.label()), where);
        Fields.list(to.text(name), ids, RecordWriter::u64);
        Fields.constant(to, liveness);
    }

    static MemberFilter read(RecordReader from) {
        return new MemberFilter(
                new Zone(Fields.text(from)),
                Fields.where(from),
                Fields.text(from),
                Fields.list(from, RecordReader::u64),
                Fields.constant(from, Liveness.values()));
    }
}
