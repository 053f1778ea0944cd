package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.os.health.Trouble;
import org.jspecify.annotations.Nullable;

/** A tag with which an agent announces a trouble, so that any member can name it. */
public enum TroubleTag {
    STORE(Trouble.STORE, "murmur.store", "failing"),
    ISSUER(Trouble.ISSUER, "murmur.issuer", "failing"),
    MEMORY(Trouble.MEMORY, "murmur.memory", "full"),
    HORIZON(Trouble.HORIZON, "murmur.horizon", "short"),
    VALUES(Trouble.VALUES, "murmur.values", "missing"),
    THROTTLED(Trouble.THROTTLED, "murmur.writes", "throttled"),
    /** Only a warning, and so no {@link Trouble}: the agent is healthy while the state fits. */
    CAPACITY(null, "murmur.capacity", "small");

    /** How many members {@code murmur doctor} names for each tag. */
    public static final int NAMED_MAX = 3;

    final @Nullable Trouble trouble;
    public final String key;
    public final String value;

    TroubleTag(@Nullable Trouble trouble, String key, String value) {
        this.trouble = trouble;
        this.key = key;
        this.value = value;
    }
}
