package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.link.PeerLinks;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Overrides of Ratis's defaults. */
final class RaftTuning {
    private static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf("2MB");

    private RaftTuning() {}

    static RaftProperties of(LedgerSettings settings) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new RaftTransport());
        GrpcConfigKeys.Server.setHost(properties, settings.bind().getAddress().getHostAddress());
        GrpcConfigKeys.Server.setPort(properties, settings.bind().getPort());
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(PeerLinks.MESSAGE_BYTES_MAX));
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("4MB"));
        // On a second connection, heartbeats overtake entries, and the leader then sends those again.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
        elections(properties, settings.pacing().electionTimeout().toMillis());
        log(properties, settings.durable());
        return properties;
    }

    private static void elections(RaftProperties properties, long timeoutMillis) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timeoutMillis));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timeoutMillis * 3 / 2));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // A leader that lost its majority may have the only log that can win. By default it waits 10 s.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(2 * timeoutMillis));
        // A shard with one or two replicas could not move otherwise.
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
        // By default, a one-minute pause closes the server permanently.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        RaftServerConfigKeys.setStagingTimeout(properties, millis(10_000));
        RaftServerConfigKeys.setStagingCatchupGap(properties, 100);
        // The shard deduplicates retries itself.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, millis(1000));
    }

    private static void log(RaftProperties properties, boolean durable) {
        // Ratis's in-memory log cannot install a leader's snapshot, so a non-durable ledger uses an unsynced file log.
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, !durable);
        // Each commit would otherwise be followed by an entry that records it, with a sync of its own.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);

        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.ONE_MB);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(ENTRY_MAX.getSize() + 8));
        // A dead member must not keep the log from being compacted.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_MAX);
        // Chunks in flight must be acknowledged within three seconds, even over a slow link.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.ONE_MB);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,3, 200ms,2000000000");
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
