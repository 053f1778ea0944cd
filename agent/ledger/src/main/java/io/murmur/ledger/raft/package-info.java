/**
 * Shard replicas on Apache Ratis, and the repair of damaged files. {@link io.murmur.ledger.raft.RaftHost} is the
 * server, and {@link io.murmur.ledger.raft.ShardReplica} is one replica in it.
 */
@NullMarked
package io.murmur.ledger.raft;

import org.jspecify.annotations.NullMarked;
