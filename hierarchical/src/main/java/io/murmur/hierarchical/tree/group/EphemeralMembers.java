package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The ephemeral members of this agent's group or unit at a level. They vote only if no member is lasting. */
record EphemeralMembers(AgentContext local, LocalGroups groups, int level) {
    boolean contains(long member) {
        if (member == local.id()) {
            return local.isEphemeral();
        }
        return level == 0 ? local.roster().isEphemeral(member) : ids().anyMatch(id -> id == member);
    }

    /** Returns whether there is any, without reading the members. */
    boolean exist() {
        return level == 0
                ? local.roster().ephemeral() > 0
                : local.isEphemeral() || ids().findAny().isPresent();
    }

    LongStream ids() {
        Roster roster = local.roster();
        if (level == 0) {
            return IntStream.range(0, roster.slots())
                    .mapToObj(roster::at)
                    .filter(member -> member != null
                            && member.ephemeral()
                            && member.status().live())
                    .mapToLong(Member::id);
        }
        Directory directory = groups.tree().directory(level);
        return directory == null ? LongStream.empty() : directory.ephemeralLeaders();
    }

    /** Returns those of some members that may vote. */
    Ids voters(Ids members) {
        long[] lasting = exist()
                ? Arrays.stream(members.toArray()).filter(id -> !contains(id)).toArray()
                : new long[0];
        return lasting.length == 0 ? members : Ids.of(lasting);
    }
}
