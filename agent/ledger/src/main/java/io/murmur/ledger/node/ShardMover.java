package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.placement.MemberRecord;
import io.murmur.ledger.placement.ShardPlacement;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ReplicaAssignment;
import io.murmur.ledger.raft.ShardGroup;
import io.murmur.ledger.raft.ShardReplica;
import io.murmur.ledger.state.CommandBatch;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Moves the members of a shard led here towards the placement plan, one at a time.
 *
 * <p>The leader commits an entry and invites the new member with its term and index ({@link ReplicaAssignment}). The
 * new member catches up as a learner, joint consensus swaps it in, and the leader dismisses the old one. A leader that
 * must leave transfers its leadership first. Leaders are not balanced.
 *
 * <p>If the leader fails before a member has learned of the swap, the shard may have to wait for that leader: Ratis
 * grants no vote to a candidate that the voter does not know.
 */
final class ShardMover {
    private static final int FAILURES_MAX = 3;

    private final NodeContext node;
    private final Charter charter;
    private final ReplicaSlot slot;
    private final Duration replaceAfter;
    private final long sender = new SecureRandom().nextLong();
    private long sequence;
    private int failures;

    /** The agents that failed as members or learners, and when. The plan excludes them temporarily. */
    private final Map<LedgerPeer, Long> excluded = new HashMap<>();

    ShardMover(NodeContext node, Charter charter, ReplicaSlot slot) {
        this.node = node;
        this.charter = charter;
        this.slot = slot;
        this.replaceAfter = node.settings().pacing().replaceAfter();
    }

    void reconcile() throws IOException {
        Optional<ShardReplica> leading = slot.leading();
        Map<LedgerPeer, Duration> silences =
                leading.map(replica -> replica.group().timeSinceResponse()).orElse(Map.of());
        Set<LedgerPeer> silent = longerThan(silences, node.electionTimeouts(2));
        excluded.values().removeIf(since -> System.nanoTime() - since > replaceAfter.toNanos());
        if (leading.isEmpty() || !leading.get().group().isSettled()) {
            return;
        }
        ShardReplica replica = leading.get();
        List<LedgerPeer> members = replica.group().members();
        members.forEach(excluded::remove);
        longerThan(silences, replaceAfter).forEach(peer -> excluded.put(peer, System.nanoTime()));
        List<LedgerPeer> planned = plan(members, silent);
        // Waits for agents that start together, so that a replica moves only once.
        Optional<ShardPlacement.Swap> swap = ShardPlacement.next(members, silent, planned)
                .filter(_ ->
                        !silent.isEmpty() || node.agents().sinceLastJoin().compareTo(node.electionTimeouts(5)) > 0);
        if (swap.isEmpty()) {
            dismissOthers(replica, members);
        } else if (swap.get().out().equals(node.self()) && members.size() > 1) {
            replica.group()
                    .transferLeadership(members.stream()
                            .filter(member -> !member.equals(node.self()))
                            .max(Comparator.comparing(planned::contains))
                            .orElseThrow());
        } else {
            move(replica, members, swap.get());
        }
    }

    /**
     * For members, Raft is a better failure detector than gossip. Other agents remain eligible until they have been
     * dead for {@code replaceAfter}, so that a restart moves nothing.
     */
    private List<LedgerPeer> plan(List<LedgerPeer> members, Set<LedgerPeer> silent) {
        Map<String, MemberRecord> eligible = new TreeMap<>();
        for (AgentTable.Seen seen : node.agents().all()) {
            LedgerPeer peer = seen.member().peer();
            if (members.contains(peer)
                    || (seen.member().ledger().equals(charter.ledger())
                            && (seen.alive() || seen.age().compareTo(replaceAfter) < 0))) {
                eligible.put(peer.name(), seen.member());
            }
        }
        for (LedgerPeer member : members) {
            MemberRecord agent = eligible.get(member.name());
            // An unresponsive member whose agent has a new disk will never return, so it is replaced at once.
            if (agent == null || (!agent.peer().equals(member) && !silent.contains(member))) {
                eligible.put(member.name(), new MemberRecord(member, "", charter.ledger(), List.of(), List.of()));
            }
        }
        eligible.values().removeIf(agent -> excluded.containsKey(agent.peer()));
        return ShardPlacement.plan(eligible.values(), charter.shards(), charter.replicas())
                .get(slot.shard());
    }

    private void move(ShardReplica replica, List<LedgerPeer> members, ShardPlacement.Swap swap) throws IOException {
        long began = System.nanoTime();
        try {
            replica.prepareTransfer();
        } catch (IOException _) {
            // The learner can replay the log instead. If the disk stays full, the next compaction reports it.
        }
        Optional<ReplicaAssignment> now = confirm(replica, members);
        if (now.isEmpty()) {
            return;
        }
        try {
            PeerRequest.Body invite =
                    new PeerRequest.Invite(now.get().term(), now.get().index());
            if (node.call(swap.in(), slot.shard(), invite) instanceof PeerReply.Declined(String why)) {
                throw new IOException(why);
            }
            if (replica.group().term() == now.get().term()) {
                replica.group().swap(members, swap);
                node.events()
                        .accept(new LedgerEvent.Moved(
                                slot.shard(), swap.out().name(), swap.in().name(), System.nanoTime() - began));
            }
        } catch (IOException e) {
            replica.group().reconnect(swap.in());
            if (++failures >= FAILURES_MAX) {
                failures = 0;
                excluded.put(swap.in(), System.nanoTime());
            }
            throw new IOException(
                    swap.in().name() + " cannot take over from " + swap.out().name() + ": " + RaftHost.describe(e));
        }
        failures = 0;
    }

    private void dismissOthers(ShardReplica replica, List<LedgerPeer> members) {
        for (LedgerPeer holder : node.agents().holders(charter.ledger(), slot.shard())) {
            if (!members.contains(holder)
                    && node.agents()
                            .named(holder.name())
                            .filter(AgentTable.Seen::alive)
                            .isPresent()) {
                confirm(replica, members)
                        .ifPresent(now -> node.call(holder, slot.shard(), new PeerRequest.Dismiss(now.index())));
            }
        }
    }

    /** Commits an entry, and returns a term and index at which this agent provably led these members. */
    private Optional<ReplicaAssignment> confirm(ShardReplica replica, List<LedgerPeer> members) {
        ShardGroup group = replica.group();
        long term = group.term();
        boolean committed = replica.submit(new CommandBatch(sender, ++sequence, List.of(), List.of()))
                .orTimeout(5, TimeUnit.SECONDS)
                .handle((reply, _) -> reply instanceof PeerReply.Answered)
                .join();
        long index = group.commitIndex();
        boolean same = group.members().equals(members) && group.isSettled() && group.isLeader() && group.term() == term;
        return committed && same ? Optional.of(new ReplicaAssignment(slot.shard(), term, index)) : Optional.empty();
    }

    private static Set<LedgerPeer> longerThan(Map<LedgerPeer, Duration> silences, Duration limit) {
        return silences.entrySet().stream()
                .filter(each -> each.getValue().compareTo(limit) > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
