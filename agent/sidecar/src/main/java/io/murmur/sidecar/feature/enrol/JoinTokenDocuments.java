package io.murmur.sidecar.feature.enrol;

import io.murmur.sidecar.api.http.Encodings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of join tokens. */
public final class JoinTokenDocuments {
    private JoinTokenDocuments() {}

    /**
     * A join token.
     *
     * @param id identifies the token in lists and logs; not secret
     * @param untilMillis when it expires, in milliseconds since 1970
     * @param uses how many agents it may enrol
     * @param used how many agents it has enrolled
     * @param token the secret, for `security.joinToken`; only in the response that creates it
     */
    public record JoinTokenDocument(
            String id,
            long untilMillis,
            int uses,
            int used,
            @Nullable String token) {
        static JoinTokenDocument of(JoinTokens.Status status, @Nullable String token) {
            return new JoinTokenDocument(
                    Encodings.hex(status.id()), status.untilMillis(), status.uses(), status.used(), token);
        }
    }

    /**
     * The join tokens of one issuer.
     *
     * @param tokens the first to expire first. Expired ones stay until the next token is created
     */
    public record JoinTokensDocument(List<JoinTokenDocument> tokens) {}
}
