package io.murmur.protocol.wire;

/** An optional part of the protocol. Every envelope announces its sender's capabilities, one bit each. */
public enum Capability {
    /** It handles {@link Family#PATH} and relayed datagrams, and skips the families that it does not know. */
    PATHS(1),
    /** It reads a {@link SealedRun}. */
    RUNS(2),
    /** It serves the requests of {@link Family#COPY}. */
    COPIES(4);

    /** The bits of this release. */
    public static final int ALL = 7;

    private final int bit;

    Capability(int bit) {
        this.bit = bit;
    }

    public boolean isIn(int bits) {
        return (bits & bit) != 0;
    }
}
