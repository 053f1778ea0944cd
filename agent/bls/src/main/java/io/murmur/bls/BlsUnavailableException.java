package io.murmur.bls;

/** The native library for BLS signatures cannot be loaded on this machine. */
public final class BlsUnavailableException extends IllegalStateException {
    BlsUnavailableException(String reason) {
        super("a census needs the native library blst, which did not load (" + reason
                + "). It needs libstdc++ and, unless Murmur is installed from a package, a temporary directory that"
                + " allows execution (java.io.tmpdir)");
    }
}
