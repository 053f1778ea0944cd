package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The observed membership of a level-0 group: the live members of one roster, or only its lasting ones if it has any. Instances are equal if their roster is
 * the same object, so the agents of a host that intern them scan each roster once.
 */
final class LiveMembers {
    private final Roster roster;

    /** Null until read. Threads may race to set it, which is harmless because ids are immutable. */
    private @Nullable Ids ids;

    LiveMembers(Roster roster) {
        this.roster = roster;
    }

    @SuppressWarnings("ReferenceEquality") // rosters are immutable
    boolean isOf(Roster other) {
        return roster == other;
    }

    Ids ids(ValueInterner interner) {
        Ids known = ids;
        if (known == null) {
            known = interner.intern(scan());
            ids = known;
        }
        return known;
    }

    private Ids scan() {
        long[] live = new long[Ids.MAX];
        int count = 0;
        for (int at = 0; at < roster.slots() && count < live.length; at++) {
            Member member = roster.at(at);
            if (member != null && member.status().live() && !(roster.isMixed() && member.ephemeral())) {
                live[count++] = member.id();
            }
        }
        return Ids.of(Arrays.copyOf(live, count));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LiveMembers that && isOf(that.roster);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(roster.digest());
    }
}
