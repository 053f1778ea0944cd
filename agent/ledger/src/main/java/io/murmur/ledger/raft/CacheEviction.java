package io.murmur.ledger.raft;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Avoids a deadlock in Ratis. A log that closes holds its write lock while it joins the thread that evicts its cache,
 * and that thread may be waiting for the lock. Each new term triggers an eviction, so a leader that transfers its
 * leadership and then stops is the most likely to deadlock.
 */
final class CacheEviction {
    private CacheEviction() {}

    /** Stops the eviction thread of a log that is about to close. The caller must not hold the log's lock. */
    static void stop(RaftLog log) {
        try {
            Field field = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
            field.setAccessible(true);
            ((AwaitToRun) field.get(log)).close();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported", e);
        }
    }
}
