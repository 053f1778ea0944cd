package io.murmur.ledger.api;

import java.util.List;

/** An event at this agent's ledger. Events with a duration are emitted when the operation completes. */
public sealed interface LedgerEvent {

    /** This agent has founded a ledger, or learned of it. */
    record Joined(String ledger, int shards) implements LedgerEvent {}

    /** A local replica has learned of a new leader. */
    record LeaderChanged(int shard, long term, String leader) implements LedgerEvent {}

    /** A local leader has replicated and applied a batch. {@code traces} are those of its traced requests. */
    record Committed(int shard, long term, long index, int commands, int bytes, long nanos, List<String> traces)
            implements LedgerEvent {}

    /** A local replica has applied a batch with traced requests. Not emitted during replay after a restart. */
    record Applied(int shard, long term, long index, long nanos, List<String> traces) implements LedgerEvent {}

    /** A local replica has written a snapshot. */
    record SnapshotTaken(int shard, long index, long bytes, long nanos) implements LedgerEvent {}

    /** A local replica has installed a snapshot from its leader. */
    record SnapshotInstalled(int shard, long index, long bytes, long nanos) implements LedgerEvent {}

    /** A local leader has moved a replica to another agent. The duration includes the state transfer. */
    record Moved(int shard, String from, String to, long nanos) implements LedgerEvent {}

    /** A local leader has committed or aborted an abandoned transaction. */
    record Recovered(int shard, boolean committed) implements LedgerEvent {}

    /** A local replica has found damage in its files, and continues with what is intact. The message is one line. */
    record Repaired(int shard, String message) implements LedgerEvent {}

    /** A local replica has recovered the acknowledged entries that it had lost. */
    record Healed(int shard) implements LedgerEvent {}

    /** A local leader has a new root to gossip. A shard has about one a second while its keys change. */
    record Rooted(LedgerRoot root) implements LedgerEvent {}

    /** A trouble was raised. {@link LedgerStatus#troubles} lists it until it clears. */
    record Troubled(LedgerTrouble trouble) implements LedgerEvent {}
}
