package io.murmur.protocol.flow;

import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Reserve;

/**
 * Classifies writes, so that a noisy application does not slow another at the same agent. Applications have no identity
 * unless they have tokens, but their keys differ. A lane is therefore a hash of a key up to its first slash, or of the
 * name of a merging value. Batches have lanes of their own.
 */
public final class Lane {
    /** The lane of the {@linkplain Reserve#isUrgent urgent} entries, which never waits. All others are positive. */
    public static final int URGENT = 0;

    /** A write of more entries than this is a batch. */
    private static final int SINGLE_MAX = 4;

    /** The key of a merging value's part has a marker of 9 bytes, a kind, the length of the name, and then the name. */
    private static final int PART_NAME_AT = 11;

    private Lane() {}

    /** Returns the lane of a write of some entries, the first of which has this key. */
    public static int of(byte[] key, int entries) {
        if (key.length > PART_NAME_AT && key[0] == 0 && key[1] == 3) {
            int end = Math.min(key.length, PART_NAME_AT + Byte.toUnsignedInt(key[PART_NAME_AT - 1]));
            return of(key, PART_NAME_AT, slash(key, PART_NAME_AT, end), entries);
        }
        OwnedName owned = key.length > 0 && key[0] == 0 ? OwnedName.read(key) : null;
        if (owned != null && entries == 1 && Reserve.isUrgent(key)) {
            return URGENT;
        }
        byte[] name = owned == null ? key : owned.name();
        int from = owned != null && owned.isReserved() ? OwnedName.RESERVED.length() : 0;
        int end = slash(name, from, name.length);
        return of(name, from, end < name.length ? end : from, entries);
    }

    private static int slash(byte[] name, int from, int end) {
        int at = from;
        while (at < end && name[at] != '/') {
            at++;
        }
        return at;
    }

    private static int of(byte[] name, int from, int to, int entries) {
        int hash = 1 + from;
        for (int at = from; at < to; at++) {
            hash = 31 * hash + name[at];
        }
        return 1 + 2 * Math.floorMod(hash, Integer.MAX_VALUE / 2) + (entries > SINGLE_MAX ? 1 : 0);
    }
}
