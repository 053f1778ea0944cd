package io.murmur.sidecar.trust.proof;

/** A proof is refused. The message says why, in one line. */
public final class NotProvedException extends Exception {
    public NotProvedException(String reason) {
        super(reason, null, false, false);
    }

    public static void unless(boolean condition, String reason) throws NotProvedException {
        if (!condition) {
            throw new NotProvedException(reason);
        }
    }
}
