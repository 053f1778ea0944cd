package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.OwnerKey;
import org.jspecify.annotations.Nullable;

/**
 * What a join token allows. Contains no secret.
 *
 * @param key verifies the requests that were signed with the token
 * @param authority the id of the authority's key. The token ends when that authority is replaced
 * @param untilMillis its end, exclusive, in milliseconds since 1970, or {@link #NEVER}
 * @param uses how many agents it may enrol, or {@link #UNLIMITED}
 * @param deliversKeys whether its holder may receive the swarm's keys
 * @param ephemeral whether its passports last an hour, and are renewed only with the token
 * @param team null unless it admits a team's jobs at gateways. It then enrols nobody
 */
public record TokenTerms(
        Bytes key,
        long authority,
        long untilMillis,
        int uses,
        boolean deliversKeys,
        boolean ephemeral,
        @Nullable TeamGrant team) {
    public static final long NEVER = Long.MAX_VALUE;
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** Creates the terms of a token for lasting members. */
    public TokenTerms(Bytes key, long authority, long untilMillis, int uses, boolean deliversKeys) {
        this(key, authority, untilMillis, uses, deliversKeys, false, null);
    }

    /** Returns the number under which issuers list the token. */
    public long id() {
        return OwnerKey.idOf(key);
    }

    boolean isLimited() {
        return uses != UNLIMITED;
    }

    /** Returns what both allow, so that no issuer can widen a token that another one knows. */
    TokenTerms intersect(TokenTerms other) {
        return new TokenTerms(
                key,
                authority,
                Math.min(untilMillis, other.untilMillis),
                Math.min(uses, other.uses),
                deliversKeys && other.deliversKeys,
                ephemeral || other.ephemeral,
                team == null ? other.team : team);
    }
}
