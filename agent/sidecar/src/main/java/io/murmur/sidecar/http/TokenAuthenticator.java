package io.murmur.sidecar.http;

import io.murmur.sidecar.access.Caller;
import io.murmur.sidecar.access.FollowedFiles;
import io.murmur.sidecar.access.Tokens;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.health.Troubles;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks for a token of a file, which people change while the agent runs. */
final class TokenAuthenticator {
    private static final String SCHEME = "Bearer ";
    private static final Problem UNKNOWN =
            Problem.of(ProblemKind.TOKEN, "the agent does not know the one that was sent");
    private static final Problem MISSING = Problem.of(
            ProblemKind.TOKEN,
            "send it as \"Authorization: Bearer TOKEN\"; the command line takes it from MURMUR_TOKEN or --token-file");

    private final String file;
    private final FollowedFiles<Tokens> tokens;
    private final Troubles troubles;
    private Tokens known;

    /** @throws IllegalArgumentException if the file has a fault */
    TokenAuthenticator(String file, Troubles troubles) {
        this.file = file;
        this.troubles = troubles;
        try {
            Path path = Path.of(file);
            this.tokens = new FollowedFiles<>(List.of(path), () -> Tokens.read(path));
            this.known = tokens.now();
        } catch (IOException e) {
            throw new IllegalArgumentException("api.tokens: " + e.getMessage(), e);
        }
    }

    /** Returns the owner of the token in these headers; a stranger if there is no valid one. */
    Caller caller(HttpHeaders headers) {
        String sent = headers.get(HttpHeaderNames.AUTHORIZATION);
        return sent != null && isBearer(sent)
                ? tokens.now().caller(sent.substring(SCHEME.length()).strip())
                : Caller.STRANGER;
    }

    /** Looks whether the file has changed. Returns whether it has other tokens now. */
    boolean look() {
        String fault = tokens.look();
        if (fault.isEmpty()) {
            troubles.end(Trouble.TOKENS, "the API takes the tokens in " + file + " again");
        } else {
            troubles.begin(Trouble.TOKENS, fault + ". Until that is mended, the API takes the tokens from before");
        }
        Tokens before = known;
        known = tokens.now();
        return known != before;
    }

    /** Refuses a request without a valid token, given its header {@code Authorization}. */
    static Problem refusal(@Nullable String sent) {
        return isBearer(sent) ? UNKNOWN : MISSING;
    }

    /** Returns the header {@code WWW-Authenticate} of a refusal (RFC 6750, section 3). */
    static String challenge(Problem problem) {
        if (problem.type().equals(ProblemKind.ROLE.type())) {
            return "Bearer error=\"insufficient_scope\"";
        }
        return problem.equals(UNKNOWN) ? "Bearer error=\"invalid_token\"" : "Bearer";
    }

    private static boolean isBearer(@Nullable String sent) {
        return sent != null && sent.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }
}
