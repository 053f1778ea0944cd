package io.murmur.sidecar.api.http;

import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.ReloadableFiles;
import io.murmur.sidecar.trust.access.Tokens;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Authenticates bearer tokens against a file that may change while the agent runs. */
final class TokenAuthenticator implements Access.Authenticator {
    private static final String SCHEME = "Bearer ";
    private static final Problem UNKNOWN = Problem.of(ProblemKind.TOKEN, "the token is unknown to this agent");
    private static final Problem MISSING = Problem.of(
            ProblemKind.TOKEN,
            "send it as \"Authorization: Bearer TOKEN\"; the command line reads it from MURMUR_TOKEN or --token-file");

    private final String file;
    private final ReloadableFiles<Tokens> tokens;
    private final Troubles troubles;
    private Tokens known;

    /** @throws IllegalArgumentException if the file is invalid */
    TokenAuthenticator(String file, Troubles troubles) {
        this.file = file;
        this.troubles = troubles;
        try {
            Path path = Path.of(file);
            this.tokens = new ReloadableFiles<>(List.of(path), () -> Tokens.read(path));
            this.known = tokens.current();
        } catch (IOException e) {
            throw new IllegalArgumentException("api.tokens: " + e.getMessage(), e);
        }
    }

    /** Returns the owner of the request's token, or an anonymous caller if there is no valid one. */
    @Override
    public Caller caller(HttpHeaders headers) {
        String authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
        return authorization != null && isBearer(authorization)
                ? tokens.current()
                        .caller(authorization.substring(SCHEME.length()).strip())
                : Caller.ANONYMOUS;
    }

    /** Reloads the file if it has changed. Returns whether it did. */
    @Override
    public boolean poll() {
        String error = tokens.poll();
        if (error.isEmpty()) {
            troubles.clear(Trouble.TOKENS, "the token file " + file + " is valid again");
        } else {
            troubles.raise(Trouble.TOKENS, error + ". The API accepts the previous tokens until this is fixed");
        }
        Tokens before = known;
        known = tokens.current();
        return known != before;
    }

    /** Returns the 401 problem for a request with this {@code Authorization} header. */
    static Problem unauthorised(@Nullable String authorization) {
        return isBearer(authorization) ? UNKNOWN : MISSING;
    }

    /** Returns the {@code WWW-Authenticate} header for a problem (RFC 6750, section 3). */
    static String challenge(Problem problem) {
        if (problem.type().equals(ProblemKind.ROLE.type())) {
            return "Bearer error=\"insufficient_scope\"";
        }
        return problem.equals(UNKNOWN) ? "Bearer error=\"invalid_token\"" : "Bearer";
    }

    static boolean isBearer(@Nullable String authorization) {
        return authorization != null && authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }
}
