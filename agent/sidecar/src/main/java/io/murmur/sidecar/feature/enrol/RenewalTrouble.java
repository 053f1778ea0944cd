package io.murmur.sidecar.feature.enrol;

import io.murmur.config.text.Formats;
import io.murmur.protocol.identity.Passport;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.security.PassportAdvice;
import io.murmur.sidecar.trust.security.SecretFile;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the end of a long-lived passport or join token, which nothing renews and everybody has forgotten. */
final class RenewalTrouble {
    /** Half of {@link JoinTokens#LONG_LIFE_MILLIS}. */
    private static final long TOKEN_WARNING_MILLIS = TimeUnit.DAYS.toMillis(7);

    private static final long PASSPORT_WARNING_MILLIS = OwnDelegation.WARNING.toMillis();

    private RenewalTrouble() {}

    /**
     * Raises or clears the trouble.
     *
     * @param credential the agent's passport, or null
     * @param tokens the long-lived tokens that can still enrol an agent
     */
    static void check(Troubles troubles, @Nullable Credential credential, List<TokenTerms> tokens, long nowMillis) {
        Stream<String> ofTokens = tokens.stream()
                .filter(token -> endsWithin(token.untilMillis(), TOKEN_WARNING_MILLIS, nowMillis))
                .map(token ->
                        "join token " + Encodings.hex(token.id()) + " expires at " + Formats.time(token.untilMillis())
                                + ": replace it with one from `murmur invite --uses N --ttl DURATION`, and run `murmur invite delete "
                                + Encodings.hex(token.id()) + "`");
        Stream<String> ofPassport = Optional.ofNullable(credential).stream()
                .filter(held -> held.delegation() == null)
                .map(Credential::passport)
                // One for a month would be a trouble from its first day. It has the alert about a passport's last week.
                .filter(passport -> passport.untilMillis() - passport.fromMillis() > 2 * PASSPORT_WARNING_MILLIS
                        && endsWithin(passport.untilMillis(), PASSPORT_WARNING_MILLIS, nowMillis))
                .map(passport -> "the passport that the authority signed expires at "
                        + Formats.time(passport.untilMillis())
                        + ": " + new PassportAdvice("").issue(sameTerms(passport)));
        Stream.concat(ofPassport, ofTokens)
                .findFirst()
                .ifPresentOrElse(
                        reason -> troubles.raise(Trouble.RENEWAL, reason),
                        () -> troubles.clear(Trouble.RENEWAL, "no long-lived passport or join token is about to end"));
    }

    private static String sameTerms(Passport passport) {
        return " --days " + TimeUnit.MILLISECONDS.toDays(passport.untilMillis() - passport.fromMillis())
                + " --principal " + SecretFile.quoted(passport.principal())
                + (passport.votes() ? " --voter --weight " + passport.weight() : "");
    }

    private static boolean endsWithin(long untilMillis, long warningMillis, long nowMillis) {
        return nowMillis < untilMillis && untilMillis - nowMillis <= warningMillis;
    }
}
