package io.murmur.hierarchical.gather.query;

import io.murmur.hierarchical.facts.Where;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects members. Those that have left a group are never selected there, because they may have moved to another.
 *
 * @param zone members in this zone or below it; {@link Zone#NONE} for any
 * @param where conditions on their tags
 * @param name members with this name, in any case; empty for any
 * @param ids members with one of these ids; empty for any
 * @param liveOnly whether to omit dead members
 */
public record MemberFilter(Zone zone, List<Where> where, String name, List<Long> ids, boolean liveOnly) {
    /** Selects all members, live or dead. */
    public static final MemberFilter ALL = new MemberFilter(Zone.NONE, List.of(), "", List.of(), false);

    /** The number of ids that is sure to fit into a request. */
    public static final int IDS_MAX = 100;

    public MemberFilter {
        where = List.copyOf(where);
        ids = List.copyOf(ids);
    }

    /** Selects the live members of a zone whose tags meet all conditions. */
    public static MemberFilter live(Zone zone, List<Where> where) {
        return new MemberFilter(zone, where, "", List.of(), true);
    }

    /** Returns the selected members of a group. */
    public List<Member> select(GroupState group) {
        List<Member> selected = new ArrayList<>();
        int depth = zone.depth();
        group.roster().forEach(member -> {
            if ((liveOnly ? member.status().live() : member.status() != Status.LEFT)
                    && (depth == 0 || member.zone().shared(zone) == depth)
                    && (name.isEmpty() || name.equalsIgnoreCase(member.name()))
                    && (ids.isEmpty() || ids.contains(member.id()))
                    && (where.isEmpty()
                            || Where.all(where, group.facts().get(member.id()).tags()))) {
                selected.add(member);
            }
        });
        return selected;
    }

    static int countLive(List<Member> members) {
        return (int) members.stream().filter(member -> member.status().live()).count();
    }

    void write(RecordWriter to) {
        Fields.where(to.text(zone.label()), where);
        Fields.list(to.text(name), ids, RecordWriter::u64);
        Fields.flag(to, liveOnly);
    }

    static MemberFilter read(RecordReader from) {
        return new MemberFilter(
                new Zone(Fields.text(from)),
                Fields.where(from),
                Fields.text(from),
                Fields.list(from, RecordReader::u64),
                Fields.flag(from));
    }
}
