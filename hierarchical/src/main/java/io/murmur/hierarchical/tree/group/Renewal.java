package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.roster.Member;
import java.util.stream.LongStream;

/**
 * The rules for an agent that restarts as an only voter. Its disk may be an old copy, and the group may have other
 * voters by now. So it leads only if its former peers elect it, or after it has renewed the group: given it a new id.
 */
public final class Renewal {
    /** Renewal keeps an id's remainder by this prime, so that former members recognise their group. */
    private static final long MODULUS = 16_777_213;

    /** A candidate reaches this many peers without relays, which would need its configuration. */
    private static final int PEERS_MAX = 8;

    private Renewal() {}

    /** Returns whether a stored configuration has no voter but this agent. */
    public static boolean votesAlone(Configuration stored, long self) {
        return stored.stamp().number() > 0 && stored.members().size() == (stored.contains(self) ? 1 : 0);
    }

    /**
     * Adds the former peers to an only voter, or leaves no voter. The stamp stays, to deny outdated candidates. After
     * an orderly shutdown of a group, the peers that restart can so elect the last agent to stop, and keep their group.
     */
    static HardState withoutOwnQuorum(HardState stored, AgentContext local, int level) {
        LongStream peers =
                AwaitedMembers.list(local).stream().mapToLong(Member::id).limit(level == 0 ? PEERS_MAX : 0);
        Ids voters = Ids.of(LongStream.concat(peers, LongStream.of(local.id()))
                .distinct()
                .sorted()
                .toArray());
        Configuration next = new Configuration(
                stored.configuration().stamp(), voters.size() > 1 ? Electorate.of(voters) : Electorate.NONE);
        return new HardState(stored.term(), stored.vote(), next, stored.abstains());
    }

    static long nextId(long group, long random) {
        return Math.floorMod(group, MODULUS) + MODULUS * (1 + Math.floorMod(random, Long.MAX_VALUE / MODULUS - 1));
    }

    /** Returns whether two ids are equal, or differ only by renewals. */
    public static boolean isSameGroup(long one, long other) {
        return Math.floorMod(one, MODULUS) == Math.floorMod(other, MODULUS);
    }
}
