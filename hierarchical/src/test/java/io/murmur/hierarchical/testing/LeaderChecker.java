package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Stamp;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Checks the election's invariants after every step, with global knowledge. A violation fails the run.
 * <ul>
 * <li>A term has at most one leader.
 * <li>At most one member acts at a time, in any configuration, and only while a quorum has really received its
 *     heartbeat.
 * <li>A member votes once per term, and persists the vote before sending it.
 * <li>A stamp identifies one configuration, and the next follows only after a quorum has persisted it, unless it
 *     returns to the committed one before.
 * </ul>
 */
public final class LeaderChecker {
    private final Group net;
    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Ballot, Long> votes = new HashMap<>();
    private final Map<Stamp, Electorate> configurations = new HashMap<>();
    private final Set<Holding> holdings = new HashSet<>();
    private final Leases leases = new Leases();
    private long begun;
    private long steps;

    private record Ballot(long member, long term) {}

    private record Holding(long member, Stamp stamp) {}

    LeaderChecker(Group net) {
        this.net = net;
    }

    /** Returns the number of leases acquired, so that tests can detect a vacuous run. */
    public long leases() {
        return begun;
    }

    /** Returns the number of reconfigurations. */
    public long steps() {
        return steps;
    }

    void observes(Node node, ElectionEvent event) {
        if (event instanceof ElectionEvent.BecameLeader won) {
            Long before = leaders.putIfAbsent(won.term(), node.id);
            require(before == null || before == node.id, "term " + won.term() + " has " + before + " and " + node.id);
        } else if (event instanceof ElectionEvent.LeaseAcquired) {
            begun++;
        }
    }

    /** Checks the invariants after a node has handled an input. */
    void stepped(Node node) {
        if (node.holdsLease()) {
            Configuration configuration = node.election().configuration();
            boolean leased = leases.cover(node, configuration);
            require(leased, node.id + " acts without a quorum's leases");
            for (Node other : net.nodes()) {
                require(other == node || !other.holdsLease(), node.id + " acts while " + other.id + " does");
            }
        }
    }

    /** Records that a node received a heartbeat. */
    void heard(Node node, ElectionMessage.Heartbeat heartbeat) {
        if (node.election().term() == heartbeat.term() && node.election().leader() == heartbeat.origin()) {
            leases.heard(node.id, heartbeat);
        }
    }

    /** Records the state that a node restarts with, including writes that were never confirmed. */
    void recalls(Node node, HardState kept) {
        votes.put(new Ballot(node.id, kept.term()), kept.vote());
        holdings.add(new Holding(node.id, kept.configuration().stamp()));
    }

    void keeps(Node node, HardState before, long term, long vote) {
        require(term >= before.term(), node.id + " went back to term " + term);
        boolean again = term == before.term() && before.vote() != HardState.NO_MEMBER && vote != before.vote();
        require(!again, node.id + " voted twice in term " + term);
        votes.put(new Ballot(node.id, term), vote);
    }

    void keeps(Node node, Configuration before, Configuration next) {
        Stamp stamp = next.stamp();
        Electorate same = configurations.putIfAbsent(stamp, next.electorate());
        require(same == null || same.equals(next.electorate()), stamp + " names " + same + " and " + next.electorate());
        require(before.stamp().isBefore(stamp), node.id + " went back to " + stamp);
        holdings.add(new Holding(node.id, stamp));
        Long leader = leaders.get(stamp.term());
        if (leader != null && leader == node.id && before.stamp().term() == stamp.term()) {
            steps++;
            leases.stepped(node, before);
            int holding = count(before.members(), before.stamp());
            Stamp earlier = new Stamp(stamp.term(), Math.max(0, stamp.number() - 2));
            boolean reverts = next.electorate().equals(configurations.get(earlier))
                    && count(next.members(), earlier) >= next.quorum();
            require(holding >= before.quorum() || reverts, "only " + holding + " held " + before + " before " + next);
            require(intersect(before.electorate(), next.electorate()), "a step from " + before + " to " + next);
        }
    }

    /** Returns whether every quorum of one electorate intersects every quorum of the other. */
    private static boolean intersect(Electorate a, Electorate b) {
        long all = LongStream.concat(
                        Arrays.stream(a.members().toArray()),
                        Arrays.stream(b.members().toArray()))
                .distinct()
                .count();
        return a.quorum() + b.quorum() > all;
    }

    private int count(Ids members, Stamp stamp) {
        int holding = 0;
        for (int i = 0; i < members.size(); i++) {
            holding += holdings.contains(new Holding(members.at(i), stamp)) ? 1 : 0;
        }
        return holding;
    }

    void sends(Node node, ElectionMessage message, long to) {
        switch (message) {
            case ElectionMessage.VoteResponse response -> {
                Long kept = votes.get(new Ballot(node.id, response.term()));
                require(!response.granted() || (kept != null && kept == to), "a vote was sent before it was persisted");
            }
            case ElectionMessage.Heartbeat heartbeat -> leases.sent(node, heartbeat, net.settings);
            case ElectionMessage.HeartbeatAcks acks -> vouched(acks);
            case ElectionMessage.PreVote _,
                    ElectionMessage.PreVoteResponse _,
                    ElectionMessage.Vote _,
                    ElectionMessage.HeartbeatAck _,
                    ElectionMessage.Transfer _,
                    ElectionMessage.Removal _ -> {}
            case ElectionMessage.Signature _,
                    ElectionMessage.HeartbeatRequest _,
                    ElectionMessage.LeaderRequest _,
                    ElectionMessage.LeaderResponse _ -> {}
        }
    }

    /** Checks that a relay acknowledges only for members that received the heartbeat. */
    private void vouched(ElectionMessage.HeartbeatAcks acks) {
        Electorate electorate = configurations.get(new Stamp(acks.term(), acks.number()));
        require(electorate != null, "acks for an unknown configuration");
        for (ElectionMessage.Ack ack : acks.acks()) {
            boolean heard = electorate != null
                    && leases.hasHeard(electorate.members().at(ack.index()), acks.term(), acks.round());
            require(heard, "a relay acknowledges for index " + ack.index() + " of " + electorate);
        }
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            throw new AssertionError("seed " + net.seed + ", after " + net.nowNanos() + " ns: " + violation);
        }
    }
}
