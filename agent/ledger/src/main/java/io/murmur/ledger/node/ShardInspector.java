package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerThreads;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.ShardGroup;
import io.murmur.ledger.raft.ShardReplica;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Queries the state of one shard's replicas. Writes nothing to the log. */
final class ShardInspector {
    static final String SOURCE = "inspection";

    static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A follower learns of a commit with the next heartbeat, so it gets this long to catch up. */
    private static final long CATCH_UP_NANOS = 3_000_000_000L;

    /** How long a leader trusts an inspection without findings, while its followers answer heartbeats. */
    private static final long TRUST_NANOS = 5_000_000_000L;

    private static final long POLL_NANOS = 100_000_000;
    private static final long RECONNECT_NANOS = 250_000_000;

    /** The outcome of one inspection. The leader is empty if there is none. */
    record Finding(
            String leader, List<String> members, @Nullable LedgerTrouble trouble) {}

    private final NodeContext node;
    private final Charter charter;
    private final ReplicaSlot slot;
    private volatile @Nullable LedgerPeer lastLeader;
    /** Starts in the future, because the replicas of a new ledger take seconds to start. */
    private long healthyNanos = System.nanoTime() + Duration.ofSeconds(15).toNanos();

    private long trustedUntilNanos = System.nanoTime();

    ShardInspector(NodeContext node, Charter charter, ReplicaSlot slot) {
        this.node = node;
        this.charter = charter;
        this.slot = slot;
    }

    /** Returns this agent's reply to {@link PeerRequest.Inspect}. It never blocks. Reads rely on a fresh term. */
    static PeerReply reply(NodeContext node, ReplicaSlot slot) {
        Optional<ShardReplica> running =
                slot.replica().filter(replica -> replica.failure().isEmpty() && !replica.isClosed());
        if (running.isEmpty()) {
            return new PeerReply.Declined("its replica is not running");
        }
        if (running.get().damage().isPresent()) {
            return new PeerReply.Declined("its replica has lost entries, and waits for them");
        }
        ShardGroup group = running.get().group();
        long term = group.term();
        long applied = running.get().appliedIndex();
        String leader = group.leader()
                .filter(peer -> !peer.equals(node.self()) || group.isLeader())
                .map(LedgerPeer::id)
                .orElse("");
        return new PeerReply.Inspected(new ReplicaReport(
                leader,
                term,
                group.members(),
                group.isSettled(),
                Math.max(applied, group.commitIndex()),
                applied,
                List.of()));
    }

    /**
     * Updates the shard's trouble. A leader checks its followers, and an agent without a replica checks that there is a
     * leader. A follower detects a missing leader by itself. Called by one thread.
     */
    void monitor() {
        LedgerTrouble trouble = null;
        Optional<ShardReplica> leading = slot.leading();
        if (leading.isPresent()) {
            if (System.nanoTime() - trustedUntilNanos >= 0 || hasSilentFollower(leading.get())) {
                trouble = inspect().trouble();
                trustedUntilNanos = System.nanoTime() + (trouble == null ? TRUST_NANOS : 0);
            }
        } else if (!isMember() && !hasLeader()) {
            trouble = Optional.ofNullable(inspect().trouble())
                    .filter(found -> found.cause() == LedgerTrouble.Cause.NO_LEADER)
                    .orElse(null);
        }
        if (trouble == null) {
            healthyNanos = System.nanoTime();
            node.troubles().clear(SOURCE, slot.shard());
        } else if (System.nanoTime() - healthyNanos > node.electionTimeouts(5).toNanos()) {
            node.troubles().raise(SOURCE, slot.shard(), trouble.cause(), trouble.message());
        }
    }

    private boolean hasSilentFollower(ShardReplica leader) {
        return leader.group().timeSinceResponse().values().stream()
                .anyMatch(silence -> silence.compareTo(node.electionTimeouts(1)) > 0);
    }

    private boolean isMember() {
        return slot.replica()
                .filter(replica -> replica.group().role() != LedgerStatus.Part.JOINING)
                .isPresent();
    }

    private boolean hasLeader() {
        LedgerPeer known = lastLeader;
        return known != null && health(queryAll(List.of(known))).leader().isPresent();
    }

    /** Checks that every member has applied all entries committed before the call. Blocks for at most a few seconds. */
    Finding inspect() {
        long began = System.nanoTime();
        Map<LedgerPeer, PeerReply> replies = new HashMap<>(queryAll(candidates()));
        // A previously failed connection rejects one request while it reconnects.
        if (replies.values().stream().anyMatch(PeerReply.Declined.class::isInstance)
                && System.nanoTime() - began < TIMEOUT.toNanos() / 2) {
            LockSupport.parkNanos(RECONNECT_NANOS);
            replies.putAll(queryAll(replies.keySet()));
        }
        replies.putAll(queryAll(health(replies).members().stream()
                .filter(member -> !replies.containsKey(member))
                .toList()));
        // The target stays fixed, or no follower of a busy shard would ever count as caught up.
        long index = health(replies).commitIndex();
        while (health(replies).hasLaggingMember(index) && System.nanoTime() - began < CATCH_UP_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
            replies.putAll(queryAll(replies.keySet().stream()
                    .filter(peer -> !(replies.get(peer) instanceof PeerReply.Declined))
                    .toList()));
        }
        ShardHealth health = health(replies);
        lastLeader = health.leader().orElse(null);
        return new Finding(
                health.leader().map(LedgerPeer::name).orElse(""),
                health.members().stream().map(LedgerPeer::name).toList(),
                health.trouble(index).orElse(null));
    }

    private ShardHealth health(Map<LedgerPeer, PeerReply> replies) {
        return new ShardHealth(slot.shard(), charter.replicas(), replies);
    }

    private Set<LedgerPeer> candidates() {
        Set<LedgerPeer> known = new HashSet<>();
        slot.replica().ifPresent(replica -> known.addAll(replica.group().members()));
        if (known.isEmpty()) {
            known.addAll(node.agents().holders(charter.ledger(), slot.shard()));
            Optional.ofNullable(lastLeader).ifPresent(known::add);
        }
        return known.isEmpty() ? Set.copyOf(charter.members().get(slot.shard())) : known;
    }

    private Map<LedgerPeer, PeerReply> queryAll(Collection<LedgerPeer> peers) {
        Map<LedgerPeer, PeerReply> replies = new ConcurrentHashMap<>();
        try (ExecutorService executor = LedgerThreads.scope()) {
            peers.forEach(peer -> executor.execute(() -> replies.put(peer, explain(peer, ask(peer)))));
        }
        return replies;
    }

    private PeerReply ask(LedgerPeer peer) {
        if (peer.equals(node.self())) {
            return reply(node, slot);
        }
        PeerReply reply = node.call(peer, slot.shard(), new PeerRequest.Inspect(), TIMEOUT);
        return reply instanceof PeerReply.Rejected it ? new PeerReply.Declined(it.message()) : reply;
    }

    /** Rewords a declined reply to name the agent. */
    private PeerReply explain(LedgerPeer peer, PeerReply reply) {
        if (!(reply instanceof PeerReply.Declined(String why))) {
            return reply;
        }
        boolean replaced = node.agents()
                .named(peer.name())
                .filter(seen -> !seen.member().peer().equals(peer))
                .isPresent();
        return new PeerReply.Declined(
                replaced
                        ? peer.name() + " has lost its replica, and has not received a new one yet"
                        : peer.name() + " is missing (" + why + ")");
    }
}
