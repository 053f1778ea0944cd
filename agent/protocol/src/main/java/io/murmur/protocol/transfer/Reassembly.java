package io.murmur.protocol.transfer;

import io.murmur.protocol.wire.Bytes;
import java.util.BitSet;

/** Reassembles a payload from parts of one length, which may arrive in any order. */
public final class Reassembly {
    final int partBytes;
    final int parts;
    final BitSet missing = new BitSet();
    private final byte[] bytes;

    public Reassembly(int total, int partBytes) {
        this.partBytes = partBytes;
        this.parts = Math.ceilDiv(total, partBytes);
        this.bytes = new byte[total];
        missing.set(0, parts);
    }

    public int total() {
        return bytes.length;
    }

    /** Returns the offset of the first missing part. */
    public int received() {
        return isComplete() ? bytes.length : missing.nextSetBit(0) * partBytes;
    }

    public boolean isComplete() {
        return missing.isEmpty();
    }

    /** Stores a part. Returns false unless it is one of the missing ones. */
    public boolean accept(int offset, Bytes part) {
        boolean fits = offset % partBytes == 0 && part.length() == Math.min(partBytes, bytes.length - offset);
        if (!fits || !missing.get(offset / partBytes)) {
            return false;
        }
        part.copyTo(bytes, offset);
        missing.clear(offset / partBytes);
        return true;
    }

    /** Returns the payload without copying it. The first {@link #received} bytes do not change. */
    public Bytes bytes() {
        return Bytes.of(bytes);
    }
}
