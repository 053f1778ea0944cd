package io.murmur.ledger.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.protocol.random.SplitMix64;

/** Maps keys to shards by jump consistent hashing (Lamping and Veach, 2014). */
public final class Sharding {

    /** Sessions and locks share a shard, so that closing a session releases its locks atomically. */
    public static final int LOCK_SHARD = 0;

    private Sharding() {}

    public static int shardOf(LedgerStep step, int shards) {
        return step instanceof LedgerStep.ExpectLock ? LOCK_SHARD : shardOf(step.key(), shards);
    }

    /** Returns the shard of a key, or of the partition that a state machine record belongs to. */
    public static int shardOfRow(String key, int shards) {
        return shardOf(StepRules.isKey(key) ? key : key.split("\0", -1)[2], shards);
    }

    public static int shardOf(String key, int shards) {
        long state = hash(key);
        long shard = 0;
        for (long next = 0; next < shards; ) {
            shard = next;
            state = state * 2862933555777941757L + 1;
            next = ((shard + 1) << 31) / ((state >>> 33) + 1);
        }
        return (int) shard;
    }

    /** Returns FNV-1a of the UTF-8 bytes, mixed by the last step of SplitMix64. */
    public static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (byte next : text.getBytes(UTF_8)) {
            hash = (hash ^ (next & 0xFF)) * 0x100000001b3L;
        }
        return SplitMix64.mix(hash);
    }
}
