package io.murmur.protocol.flow;

import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Reserve;

/**
 * Classifies writes, so that a noisy application does not slow another at the same agent. Applications have no identity
 * unless they have tokens, but their keys differ. A lane therefore stands for the part of a key before its first slash.
 * Batches have lanes of their own.
 */
public final class Lane {
    /** The lane of the {@linkplain Reserve#isUrgent urgent} entries, which never waits. */
    public static final int URGENT = 0;

    /** Lanes are numbered from 0 to below this. */
    public static final int COUNT = 128;

    /** A write of more entries than this is a batch. */
    private static final int SINGLE_MAX = 4;

    private Lane() {}

    /** Returns the lane of a write of some entries, the first of which has this key. */
    public static int of(byte[] key, int entries) {
        OwnedName owned = key.length > 0 && key[0] == 0 ? OwnedName.read(key) : null;
        if (owned == null) {
            return of(key, 0, entries);
        }
        if (entries == 1 && Reserve.isUrgent(key)) {
            return URGENT;
        }
        return of(owned.name(), owned.isReserved() ? OwnedName.RESERVED.length() : 0, entries);
    }

    private static int of(byte[] name, int from, int entries) {
        int hash = 1 + from;
        int at = from;
        for (; at < name.length && name[at] != '/'; at++) {
            hash = 31 * hash + name[at];
        }
        int prefix = Math.floorMod(at < name.length ? hash : from, COUNT / 2 - 1);
        return 1 + prefix + (entries > SINGLE_MAX ? COUNT / 2 : 0);
    }
}
