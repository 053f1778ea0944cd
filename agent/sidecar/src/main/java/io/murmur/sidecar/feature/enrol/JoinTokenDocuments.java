package io.murmur.sidecar.feature.enrol;

import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.transport.Addresses;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of join tokens. */
public final class JoinTokenDocuments {
    /** The end of a token that has none. Unlike the largest integer, every client can read it and show it as a date. */
    public static final long NEVER = 253_402_300_799_000L;

    private JoinTokenDocuments() {}

    /**
     * A join token.
     *
     * @param id identifies the token in lists and logs; not secret
     * @param untilMillis when it expires, in milliseconds since 1970; 253402300799000, the end of the year 9999, if never
     * @param uses how many agents it may enrol; 2147483647 if unlimited
     * @param used how many agents it has enrolled at all issuers; 0 if its uses are unlimited
     * @param deliversKeys whether it gives its holder the swarm's keys, so that `murmur join` needs nothing else
     * @param ephemeral true if it enrols ephemeral members; absent otherwise
     * @param team the team whose jobs it admits; absent if it enrols members
     * @param token the secret, for `murmur join` or `security.joinToken`; only in the response that creates it
     */
    public record JoinTokenDocument(
            String id,
            long untilMillis,
            int uses,
            int used,
            boolean deliversKeys,
            @Nullable Boolean ephemeral,
            @Nullable String team,
            @Nullable String token) {
        static JoinTokenDocument of(JoinTokens.Status status, @Nullable String token) {
            return new JoinTokenDocument(
                    Encodings.hex(status.id()),
                    Math.min(status.untilMillis(), NEVER),
                    status.uses(),
                    status.used(),
                    status.deliversKeys(),
                    status.ephemeral() ? true : null,
                    status.team() == null ? null : status.team().team(),
                    token);
        }
    }

    /**
     * The join tokens that an issuer redeems.
     *
     * @param tokens the first to expire first. Expired ones stay for 30 days
     * @param pendingMillis if another issuer may have enrolled agents that it has not published yet: how long to wait for them
     */
    public record JoinTokensDocument(
            List<JoinTokenDocument> tokens, @Nullable Long pendingMillis) {}

    /**
     * An agent that has exchanged a join token for a passport. It may never have started.
     *
     * @param agentId the agent's id
     * @param agentName the name that it gave
     * @param address the source of its request; empty for an ephemeral member of another issuer
     * @param tokenId the id of the join token
     * @param issuerId the id of the issuer
     * @param atMillis when it enrolled, in milliseconds since 1970
     * @param revoked whether it has been revoked
     * @param ephemeral true if its token is ephemeral; absent otherwise
     */
    public record EnrolmentDocument(
            String agentId,
            String agentName,
            String address,
            String tokenId,
            String issuerId,
            long atMillis,
            boolean revoked,
            @Nullable Boolean ephemeral) {
        static EnrolmentDocument of(Enrollee each, long issuer, boolean revoked, boolean ephemeral) {
            return new EnrolmentDocument(
                    Encodings.hex(each.id()),
                    each.name(),
                    Addresses.text(each.from()),
                    Encodings.hex(each.token()),
                    Encodings.hex(issuer),
                    each.millis(),
                    revoked,
                    ephemeral ? true : null);
        }

        public boolean isEphemeral() {
            return ephemeral != null;
        }
    }

    /**
     * The enrolments of the last 400 days, at the issuers of this one's principal. Any other agent lists all. Of ephemeral members, an agent lists only those that it has enrolled lately, or has a pair key with.
     *
     * @param enrolments the oldest first
     * @param truncated whether an issuer's log is full, so that earlier ones may be missing
     * @param incompleteTokenIds if truncated: those of the listed or known tokens whose enrolments may be missing
     * @param pendingMillis if another issuer may have enrolled agents that it has not published yet: how long to wait for them
     * @param issuers this agent, and then the present and former issuers whose logs these are
     */
    public record EnrolmentsDocument(
            List<EnrolmentDocument> enrolments,
            boolean truncated,
            @Nullable List<String> incompleteTokenIds,
            @Nullable Long pendingMillis,
            List<IssuerKnowledgeDocument> issuers) {}

    /**
     * What an issuer has confirmed.
     *
     * @param issuerId the issuer's id
     * @param tokenIds the unexpired join tokens that it knows, also deleted ones
     * @param retiredIds the issuers that it knows to be retired
     */
    public record IssuerKnowledgeDocument(String issuerId, List<String> tokenIds, List<String> retiredIds) {}
}
