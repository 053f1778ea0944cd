package io.murmur.sidecar.cli.authority;

import io.murmur.protocol.identity.Passport;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.DelegationFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The terms of a delegation, for {@code murmur delegate} and {@code murmur ca delegate}. */
final class DelegationOptions {
    /** Agents renew before half of the lifetime, and the alert about a passport's end starts a week before it. */
    private static final int PASSPORT_DAYS_MIN = 14;

    private static final Duration PASSPORT_DEFAULT = Duration.ofDays(30);

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "How many days the delegations are valid (default: ${DEFAULT-VALUE}).")
    private int days = Delegation.DAYS_MAX;

    @Option(
            names = "--passport-days",
            paramLabel = "N",
            description =
                    "How many days each passport is valid (default: 30, and when `murmur delegate` renews, as before).")
    private @Nullable Integer passportDays;

    @Option(
            names = "--principal",
            paramLabel = "NAME",
            description = "The person or team responsible for the enrolled agents. An agent renews only at issuers of"
                    + " its principal (default: as in the previous delegation, or fleet).")
    private @Nullable String principal;

    @Option(
            names = "--permit",
            negatable = true,
            description = "Whether the issuers may also change the swarm's keys (default: for `murmur delegate`, as the"
                    + " agent's security.deliverKey; otherwise as in the previous file, or no).")
    private @Nullable Boolean permit;

    void validate() {
        if (days < 1 || days > Delegation.DAYS_MAX) {
            throw Failure.misuse("--days must be from 1 to " + Delegation.DAYS_MAX);
        }
        if (passportDays != null && (passportDays < PASSPORT_DAYS_MIN || passportDays > Delegation.DAYS_MAX)) {
            throw Failure.misuse("--passport-days must be from " + PASSPORT_DAYS_MIN + " to " + Delegation.DAYS_MAX);
        }
        if (principal != null && principal.getBytes(StandardCharsets.UTF_8).length > Passport.PRINCIPAL_BYTES_MAX) {
            throw Failure.misuse("--principal has more than " + Passport.PRINCIPAL_BYTES_MAX + " bytes");
        }
    }

    /** Signs a delegation. The last three arguments apply where no option was given, and may be null for the default. */
    DelegationFile sign(
            Authority authority,
            Bytes issuer,
            @Nullable String usualPrincipal,
            @Nullable Duration usualLifetime,
            boolean usualPermit) {
        return DelegationFile.sign(
                authority,
                issuer,
                principal != null ? principal : usualPrincipal != null ? usualPrincipal : "fleet",
                Duration.ofDays(days),
                passportDays != null
                        ? Duration.ofDays(passportDays)
                        : usualLifetime != null ? usualLifetime : PASSPORT_DEFAULT,
                permit != null ? permit : usualPermit);
    }
}
