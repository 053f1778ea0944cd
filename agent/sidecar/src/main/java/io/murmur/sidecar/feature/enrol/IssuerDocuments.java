package io.murmur.sidecar.feature.enrol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of issuers, and of what the authority needs to know of an agent. */
public final class IssuerDocuments {
    private IssuerDocuments() {}

    /**
     * An agent that has or had a delegation.
     *
     * @param id the agent's id
     * @param name the agent's name; absent if no group lists it
     * @param address its gossip address; empty if it is unknown
     * @param live whether it is a live member
     * @param principal the person or team responsible for the agents that it enrols
     * @param untilMillis when its delegation ends, in milliseconds since 1970; 1 if it is retired
     * @param delegation the text of its delegation, without a permit
     */
    public record IssuerDocument(
            String id,
            @Nullable String name,
            String address,
            boolean live,
            String principal,
            long untilMillis,
            String delegation) {}

    /**
     * The issuers that have listed themselves.
     *
     * @param issuers this agent first, then the live members of its group
     * @param deliverKey this agent's `security.deliverKey`
     * @param former the unrevoked issuers that are retired, or whose delegations have ended
     */
    public record IssuersDocument(List<IssuerDocument> issuers, boolean deliverKey, List<IssuerDocument> former) {}

    /**
     * A delegation that is on its way to its agent.
     *
     * @param issuer the id of that agent
     * @param untilMillis when the delegation ends, in milliseconds since 1970
     */
    public record DelegationDocument(String issuer, long untilMillis) {}

    /**
     * A member's public key.
     *
     * @param key in Base64. The member's id is derived from it
     */
    public record MemberKeyDocument(String key) {}

    /**
     * An agent's request for a passport.
     *
     * @param request the text of the file that {@code murmur ca issue} and {@code murmur ca delegate} read
     */
    public record PassportRequestDocument(String request) {}
}
