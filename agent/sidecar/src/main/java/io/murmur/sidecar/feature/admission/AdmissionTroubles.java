package io.murmur.sidecar.feature.admission;

import io.murmur.config.Config;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.identity.RevocationTable;
import io.murmur.sidecar.feature.admission.PassportAdmission.Rejection;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.PassportAdvice;
import java.time.Duration;
import java.time.InstantSource;

/** Reports why this agent is not admitted, and that it has no capacity for more revocations. */
final class AdmissionTroubles {
    static final String FULL = "the agent holds " + RevocationTable.CAPACITY
            + " revocations that have not ended, and accepts no more: start over with a new authority";

    /** How long a rejection is remembered while the agent has members. They are marked dead well within this time. */
    static final Duration REJECTION_TTL = Duration.ofMinutes(2);

    private final PassportAdmission admission;
    private final PassportAdvice advice;
    private final Troubles troubles;
    private final InstantSource clock;

    AdmissionTroubles(PassportAdmission admission, Config.Security security, Troubles troubles, InstantSource clock) {
        this.admission = admission;
        this.advice = new PassportAdvice(security.passport());
        this.troubles = troubles;
        this.clock = clock;
    }

    /** @param alone whether the agent knows no other live member */
    void update(boolean alone) {
        Refusal own = admission.isRequired() ? admission.checkSelf() : null;
        Rejection rejection = admission.rejection();
        if (own != null) {
            troubles.raise(Trouble.ADMISSION, "this agent is not admitted: " + explain(own));
        } else if (rejection != null && alone) {
            // A rejection is only a hint, so one member cannot use it to make a working agent unready.
            troubles.raise(
                    Trouble.ADMISSION,
                    "the agent at " + Addresses.text(rejection.peer()) + " does not admit this one: "
                            + explain(rejection.reason()));
        } else {
            boolean wasRefused = !troubles.reason(Trouble.ADMISSION).isEmpty();
            if (rejection != null && (wasRefused || clock.millis() - rejection.millis() > REJECTION_TTL.toMillis())) {
                admission.forgetRejection();
            }
            troubles.clear(Trouble.ADMISSION, "this agent is no longer refused");
        }
        if (admission.isFull()) {
            troubles.raise(Trouble.REVOCATIONS, FULL);
        } else {
            troubles.clear(Trouble.REVOCATIONS, "the agent has capacity for revocations again");
        }
    }

    private String remedy() {
        if (admission.requestsPassport()) {
            return "It is requesting one, and reports the trouble `enrolment` if that fails";
        }
        return "To get one, " + advice.replace();
    }

    private String explain(Refusal reason) {
        return switch (reason) {
            case NO_PASSPORT -> "it has no passport. " + remedy();
            case EXPIRED_PASSPORT ->
                admission.isEphemeral()
                        ? "its ephemeral passport has expired, and no issuer has renewed it for the join token"
                        : "its passport and the grace period have expired. " + remedy();
            case REVOKED ->
                admission.isEphemeral()
                        ? "its ephemeral passport or its issuer is revoked"
                        : admission.isIssuerRevoked()
                                ? "the issuer of its passport is revoked. To enrol it at another, "
                                        + advice.enrolAgain()
                                : "its passport is revoked. If the machine is safe, " + advice.newIdentity()
                                        + (admission.checkSelf() == Refusal.REVOKED
                                                ? ""
                                                : ". If only its issuer was revoked, keep the data: "
                                                        + advice.enrolAgain());
            default -> "its passport is invalid there. Compare security.authority and the clocks of both agents";
        };
    }
}
