package io.murmur.hierarchical.query.gather.question;

import io.murmur.protocol.host.AgentContext;
import org.jspecify.annotations.Nullable;

/** A query whose answers are signed by the agent that merged them, and checked by the next. */
public interface SignedQuery<A> extends GatherQuery<A> {
    /**
     * Signs an answer as the local agent.
     *
     * @param agents the live agents that it covers
     * @param partial whether it is known to lack agents
     */
    A sign(A answer, int agents, boolean partial, AgentContext local);

    /** Returns whether an answer still has a signature, because nothing was merged into it since. */
    boolean isSigned(A answer);

    /** Returns a response in the form to merge, or null unless its responder signed it for this many agents. */
    @Nullable
    A accept(A response, long responder, int agents, AgentContext local);
}
