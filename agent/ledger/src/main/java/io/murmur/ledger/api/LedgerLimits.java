package io.murmur.ledger.api;

import java.time.Duration;

/** Request limits. They are not configurable, because all replicas must agree on them. */
public final class LedgerLimits {
    public static final int KEY_BYTES_MAX = 1024;
    public static final int VALUE_BYTES_MAX = 256 << 10;

    /** The maximum size of a transaction, and of what it reads or writes in one shard. */
    public static final int TRANSACTION_BYTES_MAX = 1 << 20;

    public static final int STEPS_MAX = 128;
    public static final int PAGE_KEYS_MAX = 1000;
    public static final int SHARDS_MAX = 64;
    public static final int REPLICAS_MAX = 7;
    public static final int SESSIONS_MAX = 10_000;
    public static final int PERMITS_MAX = 256;
    public static final int LOCK_VALUE_BYTES_MAX = 1024;
    public static final Duration TTL_MIN = Duration.ofSeconds(1);
    public static final Duration TTL_MAX = Duration.ofDays(1);
    public static final Duration DEADLINE_MAX = Duration.ofMinutes(1);

    private LedgerLimits() {}
}
