/**
 * Backups, restores, recovery from the folders of a lost ledger, and the erasure of deleted values.
 *
 * <p>{@link io.murmur.ledger.backup.LedgerAdmin} drives them at the agent that is asked. {@link
 * io.murmur.ledger.backup.ReplicaAdmin} does one replica's part. Both block, so they run on threads of their own.
 */
@NullMarked
package io.murmur.ledger.backup;

import org.jspecify.annotations.NullMarked;
