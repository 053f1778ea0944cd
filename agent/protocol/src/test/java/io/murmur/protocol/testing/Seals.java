package io.murmur.protocol.testing;

import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Cheap seals for tests. They detect a forgery, but are not signatures. */
public final class Seals {
    private Seals() {}

    public static Signer of(long owner) {
        return content -> seal(owner, content);
    }

    public static Verifier verifier() {
        return entry -> Arrays.equals(entry.seal(), seal(entry.owner(), entry.contentHash()));
    }

    /** Returns the entry with its owner's valid seal. */
    public static Entry sealed(Entry entry) {
        return entry.sealed(seal(entry.owner(), entry.contentHash()));
    }

    /** Returns what a {@link RecordingHost} accepts as this agent's signature. It has the length of a real one. */
    public static Bytes signature(long signer, Hash statement) {
        return Bytes.of(Arrays.copyOf(seal(signer, statement), 96));
    }

    private static byte[] seal(long owner, Hash content) {
        return ByteBuffer.allocate(8).putLong(owner * 31 ^ content.prefix()).array();
    }
}
