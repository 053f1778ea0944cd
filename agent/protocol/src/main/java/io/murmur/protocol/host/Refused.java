package io.murmur.protocol.host;

/**
 * The agent refused a message or a claim.
 *
 * @param member the agent that sent it, or {@link #UNKNOWN}. Only a host that {@linkplain Host#provesSenders proves
 *     senders} can rely on it
 */
public record Refused(long member, Refusal reason) implements Event.Extended {
    /** The member of a refusal whose sender has no known identity. */
    public static final long UNKNOWN = 0;
}
