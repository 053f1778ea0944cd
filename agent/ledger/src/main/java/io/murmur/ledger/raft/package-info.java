/**
 * The replicas of one agent, on Apache Ratis: {@link io.murmur.ledger.raft.RaftHost} is the server, and
 * {@link io.murmur.ledger.raft.ShardReplica} one group of it.
 */
@NullMarked
package io.murmur.ledger.raft;

import org.jspecify.annotations.NullMarked;
