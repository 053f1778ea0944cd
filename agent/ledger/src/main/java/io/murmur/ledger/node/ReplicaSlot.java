package io.murmur.ledger.node;

import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.PeerRequest;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.raft.ReplicaAssignment;
import io.murmur.ledger.raft.ShardGroup;
import io.murmur.ledger.raft.ShardReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Supervises the local replica of one shard. It runs while the shard is assigned to this agent and the disk allows. */
final class ReplicaSlot {
    private static final String SOURCE = "replica";

    /** With less free space, Ratis may fail to record a vote, and does not recover from that. */
    private static final long STOP_BYTES = 64 << 10;

    private static final long START_BYTES = 2 << 20;
    private static final long RESTART_NANOS = 2_000_000_000;

    private static final long JOIN_NANOS = 120_000_000_000L;

    /** The most that a silent follower delays a read. */
    private static final Duration HEDGE_DELAY = Duration.ofMillis(10);

    private final NodeContext node;
    private final RaftHost host;
    private final Charter charter;
    private final int shard;
    private final BatchReader reader;
    private volatile @Nullable ShardReplica replica;
    private volatile long ledNanos = System.nanoTime();
    private long triedNanos = System.nanoTime() - RESTART_NANOS;
    private int closings;
    private boolean closed;

    ReplicaSlot(NodeContext node, RaftHost host, Charter charter, int shard) {
        this.node = node;
        this.host = host;
        this.charter = charter;
        this.shard = shard;
        this.reader = new BatchReader(
                this::leading,
                new LeadershipCheck(
                        peer -> node.send(peer, shard, new PeerRequest.Inspect(), ShardInspector.TIMEOUT),
                        HEDGE_DELAY,
                        node.electionTimeouts(1)));
    }

    int shard() {
        return shard;
    }

    BatchReader reader() {
        return reader;
    }

    Optional<ShardReplica> replica() {
        return Optional.ofNullable(replica);
    }

    Optional<ShardReplica> leading() {
        return replica().filter(running -> running.group().isLeader());
    }

    /** Returns whether the local replica has had no leader for longer than an election takes. */
    private boolean isLeaderless() {
        return System.nanoTime() - ledNanos > node.electionTimeouts(5).toNanos();
    }

    /** Starts or stops the replica according to its assignment and the disk, and reports its troubles. */
    synchronized void reconcile() throws IOException {
        Optional<ReplicaAssignment> assignment = node.file().assignment(shard);
        if (assignment.isPresent() && !closed) {
            try {
                keepRunning(assignment.get());
            } catch (IOException e) {
                node.troubles()
                        .raise(
                                SOURCE,
                                shard,
                                LedgerTrouble.Cause.STORAGE,
                                "the replica is stopped: " + RaftHost.describe(e));
                stop();
            }
        }
        report();
    }

    private void report() {
        ShardReplica running = replica;
        boolean joining = running != null && running.group().role() == LedgerStatus.Part.JOINING;
        reportStall(joining);
        Optional<String> damage = replica().flatMap(ShardReplica::damage);
        node.troubles().set("damage", damage.isPresent(), shard, LedgerTrouble.Cause.STORAGE, damage.orElse(""));
        if (running == null || running.group().leader().isPresent() || joining) {
            ledNanos = System.nanoTime();
        }
        node.troubles()
                .set(
                        isLeaderless(),
                        shard,
                        LedgerTrouble.Cause.NO_LEADER,
                        "no leader is elected; that needs a majority of its members");
        node.troubles()
                .set(
                        running != null && running.sizes().bytes() > charter.shardBytesMax() / 10 * 9,
                        shard,
                        LedgerTrouble.Cause.NEARLY_FULL,
                        "it is more than 90% full");
    }

    private void reportStall(boolean joining) {
        boolean late = joining && System.nanoTime() - triedNanos > JOIN_NANOS;
        boolean stalled = replica()
                .filter(running -> running.isStalled(node.electionTimeouts(10)))
                .isPresent();
        node.troubles()
                .set(
                        "standstill",
                        late || stalled,
                        shard,
                        LedgerTrouble.Cause.DEGRADED,
                        late
                                ? "the leader's state has not arrived within two minutes; set log.level to debug for details"
                                : "applying an entry is taking too long; a disk or a state machine may hang");
    }

    private void keepRunning(ReplicaAssignment assignment) throws IOException {
        ShardReplica running = replica;
        boolean backoffElapsed = System.nanoTime() - triedNanos >= RESTART_NANOS;
        requireDiskSpace(running == null ? START_BYTES : STOP_BYTES);
        if (running == null) {
            if (backoffElapsed) {
                start(assignment);
            }
        } else if (running.failure().isPresent()) {
            throw new IOException(running.failure().get());
        } else if (running.isClosed()) {
            triedNanos = System.nanoTime();
            // Ratis closes a removed member once before it is dismissed, which is expected.
            if (++closings > 1) {
                throw new IOException("Raft keeps closing it; see the logger org.apache.ratis for details");
            }
            stop();
        } else if (backoffElapsed) {
            node.troubles().clear(SOURCE, shard);
        }
    }

    /** Accepts an assignment from a leader. */
    synchronized PeerReply invite(PeerRequest.Invite invite) throws IOException {

        requireDiskSpace(START_BYTES);
        // An invited agent is not a member, so any files of an earlier replica are obsolete, and may be damaged.
        if (!(dismiss(new PeerRequest.Dismiss(invite.index())) instanceof PeerReply.Done)) {
            return new PeerReply.Declined("the invitation is outdated");
        }
        ReplicaAssignment assignment = new ReplicaAssignment(shard, invite.term(), invite.index());
        node.file().assign(assignment);
        start(assignment);
        return new PeerReply.Done();
    }

    /** Deletes the replica, unless this agent was invited again after the index of the dismissal. */
    synchronized PeerReply dismiss(PeerRequest.Dismiss dismiss) throws IOException {
        Optional<ReplicaAssignment> assignment = node.file().assignment(shard);
        if (closed
                || assignment.filter(taken -> taken.index() >= dismiss.index()).isPresent()
                || replica()
                        .filter(running -> running.group().membersIndex() > dismiss.index())
                        .isPresent()) {
            return new PeerReply.Declined("the request is outdated");
        }
        if (assignment.isPresent()) {
            stop();
            node.file().leave(shard);
            closings = 0;
            node.troubles().clear(SOURCE, shard);
        }
        return new PeerReply.Done();
    }

    void compact() throws IOException {
        ShardReplica running = replica;
        try {
            if (running != null) {
                running.compact(node.settings().pacing().snapshotEntries());
            }
        } catch (IOException e) {
            if (running != null && !running.isClosed()) {
                throw e;
            }
        }
    }

    /** Stops permanently. A leader first transfers leadership, which saves the shard an election timeout. */
    synchronized void close() throws IOException {
        closed = true;
        try {
            Optional<ShardGroup> group = leading().map(ShardReplica::group);
            var successor = group.flatMap(
                    led -> led.timeSinceResponse().entrySet().stream().min(Map.Entry.comparingByValue()));
            if (successor.isPresent() && successor.get().getValue().compareTo(node.electionTimeouts(1)) < 0) {
                group.orElseThrow().transferLeadership(successor.get().getKey());
            }
        } finally {
            stop();
        }
    }

    private void start(ReplicaAssignment assignment) throws IOException {
        triedNanos = System.nanoTime();
        replica = host.open(charter, assignment, node.machines(), node.events());
        ledNanos = System.nanoTime();
    }

    private void stop() throws IOException {
        replica = null;
        host.stop(charter, shard);
    }

    private void requireDiskSpace(long bytes) throws IOException {
        if (node.settings().directory().toFile().getUsableSpace() < bytes) {
            throw new IOException("the disk of " + node.settings().directory() + " is full or gone");
        }
    }
}
