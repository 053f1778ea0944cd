package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.host.Refusal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Why an issuer returns no passport. */
enum Denial {
    UNKNOWN_TOKEN(1, Refusal.JOIN_TOKEN, "the join token is wrong, was deleted, or belongs to another issuer"),
    EXPIRED_TOKEN(2, Refusal.JOIN_TOKEN, "the join token has expired"),
    EXHAUSTED_TOKEN(3, Refusal.JOIN_TOKEN, "the join token has no uses left"),
    REVOKED(4, Refusal.REVOKED, "the agent, or an issuer of its passport, is revoked"),
    EXPIRED_PASSPORT(5, Refusal.EXPIRED_PASSPORT, "the passport expired too long ago to be renewed"),
    INVALID_PASSPORT(6, Refusal.INVALID_PASSPORT, "the passport is invalid, or of another principal"),
    NO_DELEGATION(7, null, "the issuer has no valid delegation"),
    DELEGATION_ENDS(8, null, "the issuer's delegation does not outlast the passport"),
    DISK(9, null, "the issuer cannot write to its disk"),
    OTHER_AUTHORITY(10, Refusal.JOIN_TOKEN, "the agent and the issuer have different keys in security.authority"),
    DELETED_TOKEN(11, Refusal.JOIN_TOKEN, "the join token was deleted, or its authority was replaced"),
    STARTING(
            12,
            null,
            "the issuer has just started, and waits up to 20 s to hear which join tokens are spent or deleted"),
    CLOCK(13, null, "the clocks of the agent and the issuer differ by more than an hour, or 15 minutes for a job"),
    RETIRED(14, null, "the agent or its issuer is retired, so new keys take a join token");

    /** Its number in a response. */
    final int code;

    /** What the issuer counts; null if the agent is not at fault. */
    final @Nullable Refusal refusal;

    /** For the log of either side. */
    final String explanation;

    Denial(int code, @Nullable Refusal refusal, String explanation) {
        this.code = code;
        this.refusal = refusal;
        this.explanation = explanation;
    }

    static @Nullable Denial of(int code) {
        return Arrays.stream(values())
                .filter(denial -> denial.code == code)
                .findFirst()
                .orElse(null);
    }
}
