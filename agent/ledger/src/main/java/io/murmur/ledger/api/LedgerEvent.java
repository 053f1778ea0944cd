package io.murmur.ledger.api;

import java.util.List;

/** What happened at this agent's ledger. An event with a duration is told when that duration ends. */
public sealed interface LedgerEvent {

    /** This agent has founded a ledger, or learned of it. */
    record Joined(String ledger, int shards) implements LedgerEvent {}

    /** A replica here has learned of a new leader. */
    record LeaderChanged(int shard, long term, String leader) implements LedgerEvent {}

    /** The leader here has replicated and applied a batch. {@code traces} are those of its traced requests. */
    record Committed(int shard, long term, long index, int commands, int bytes, long nanos, List<String> traces)
            implements LedgerEvent {}

    /** A replica here has applied a batch with traced requests. A replay after a restart is not told. */
    record Applied(int shard, long term, long index, long nanos, List<String> traces) implements LedgerEvent {}

    /** A replica here has written a snapshot. */
    record SnapshotTaken(int shard, long index, long bytes, long nanos) implements LedgerEvent {}

    /** A replica here has loaded a snapshot that its leader sent. */
    record SnapshotInstalled(int shard, long index, long bytes, long nanos) implements LedgerEvent {}

    /** The leader here has given one agent's replica to another. The duration includes the transfer of the state. */
    record Moved(int shard, String from, String to, long nanos) implements LedgerEvent {}

    /** The leader here has ended a transaction that its agent left open. */
    record Recovered(int shard, boolean committed) implements LedgerEvent {}

    /** A replica here has found a defect in its files, and goes on without what it lost. The message is one line. */
    record Repaired(int shard, String message) implements LedgerEvent {}

    /** A replica here has received again the acknowledged entries that it had lost. */
    record Healed(int shard) implements LedgerEvent {}

    /** The leader here has a new root for the gossiped state. A shard has about one a second while its keys change. */
    record Rooted(LedgerRoot root) implements LedgerEvent {}

    /** A trouble has begun. {@link LedgerStatus#troubles} has it while it lasts. */
    record Troubled(LedgerTrouble trouble) implements LedgerEvent {}
}
