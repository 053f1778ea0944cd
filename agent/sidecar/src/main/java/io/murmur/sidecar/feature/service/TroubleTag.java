package io.murmur.sidecar.feature.service;

import io.murmur.sidecar.os.health.Trouble;

/** A tag with which an agent announces a trouble, so that any member can name it. */
public enum TroubleTag {
    STORE(Trouble.STORE, "murmur.store", "failing"),
    MEMORY(Trouble.MEMORY, "murmur.memory", "full"),
    HORIZON(Trouble.HORIZON, "murmur.horizon", "short");

    /** How many members {@code murmur doctor} names for each tag. */
    public static final int NAMED_MAX = 3;

    final Trouble trouble;
    public final String key;
    public final String value;

    TroubleTag(Trouble trouble, String key, String value) {
        this.trouble = trouble;
        this.key = key;
        this.value = value;
    }
}
