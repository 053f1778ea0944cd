package io.murmur.sidecar.feature.enrol;

import java.io.IOException;

/** Why a join token yields no passport. The message is one line for operators, and never contains the secret. */
public final class JoinException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** The kind of failure. */
    public enum Reason {
        /** The text is no whole token, or the token delivers no keys. */
        MALFORMED,
        EXPIRED,
        SPENT,
        DELETED,
        /** The issuers do not know the token. */
        OTHER_SWARM,
        REVOKED,
        /** The clocks of this machine and of the issuer differ. */
        CLOCK,
        /** An issuer responded, but cannot issue passports now. */
        UNAVAILABLE,
        NO_RESPONSE
    }

    JoinException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
