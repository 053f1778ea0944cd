/**
 * Backup, restore, disaster recovery, and erasure of deleted values.
 *
 * <p>{@link io.murmur.ledger.backup.LedgerAdmin} drives them at the agent that receives the request.
 * {@link io.murmur.ledger.backup.ReplicaAdmin} is the replica's side. Both block, so they run on their own threads.
 */
@NullMarked
package io.murmur.ledger.backup;

import org.jspecify.annotations.NullMarked;
