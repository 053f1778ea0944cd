package io.murmur.sidecar.feature.ledger;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies for restores and erasures. */
public final class BackupDocuments {
    private BackupDocuments() {}

    /**
     * Describes the backup to restore.
     *
     * @param counter the highest version or fencing token in the backup
     * @param margin how far versions and fencing tokens are raised above those of the backup and of this ledger
     * @param shardBytes the space that its rows need in each shard of this ledger
     * @param replace whether to proceed although the ledger has keys or sessions
     */
    public record RestoreRequestDocument(long counter, long margin, List<Long> shardBytes, boolean replace) {}

    /**
     * A restore in progress. The ledger serves no keys until it is finished.
     *
     * @param restore its id
     * @param version the version of every restored key; later versions and fencing tokens are higher
     * @param versionText the version as a string, like that of an entry
     */
    public record RestoreDocument(String restore, long version, String versionText) {}

    /**
     * The result of an erasure.
     *
     * @param complete whether all replicas have confirmed
     * @param replicas all replicas, by shard and agent
     */
    public record ErasureDocument(boolean complete, List<ErasedReplicaDocument> replicas) {}

    /**
     * One replica's result in an erasure.
     *
     * @param shard its shard
     * @param agent the old name of {@code agentName}
     * @param agentName the name of its agent; empty if no agent is known to have the shard
     * @param confirmed whether its files are free of the values that were deleted or overwritten before the request
     * @param reason why it has not confirmed; absent if it has
     */
    public record ErasedReplicaDocument(
            int shard,
            String agent,
            String agentName,
            boolean confirmed,
            @Nullable String reason) {}
}
