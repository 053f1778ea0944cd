package io.murmur.client;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Thrown when the agent does not respond. A read is safe to retry. A write of an entry may or may not have been applied: see
 * {@link #mayHaveBeenApplied}. Other writes throw this only if nothing was sent.
 */
public final class AgentUnreachableException extends MurmurException {
    private static final long serialVersionUID = 1;

    AgentUnreachableException(String message, Throwable cause) {
        super("unreachable", 0, message, cause);
    }

    /** Returns true, because the agent may become reachable again. */
    @Override
    public boolean isTemporary() {
        return true;
    }

    /** Returns true, unless the connection failed before the request was sent. */
    @Override
    public boolean mayHaveBeenApplied() {
        Throwable cause = getCause();
        return !(cause instanceof ConnectException
                || cause instanceof HttpConnectTimeoutException
                || cause instanceof SSLHandshakeException);
    }
}
