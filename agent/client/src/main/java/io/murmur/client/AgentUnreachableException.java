package io.murmur.client;

/**
 * Thrown when the agent does not respond. A read is safe to retry. A write may or may not have been applied, unless the
 * message contains "nothing was sent".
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
}
