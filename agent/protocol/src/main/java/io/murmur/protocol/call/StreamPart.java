package io.murmur.protocol.call;

import io.murmur.protocol.wire.Bytes;

/**
 * A part of a streamed response, or a piece of one. Workers split a long part and readers join it, so that a stalled
 * stream takes little of the agents' memory.
 *
 * @param continues whether the next piece belongs to the same part
 */
public record StreamPart(Bytes bytes, boolean continues) {
    /** Returns what it counts as against {@link PendingParts#WINDOW}. Even an empty one counts. */
    public int cost() {
        return 64 + bytes.length();
    }
}
