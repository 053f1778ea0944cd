package io.murmur.sidecar.feature.admission;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents about passports and their revocation. */
public final class AdmissionDocuments {
    private AdmissionDocuments() {}

    /**
     * Which members have a passport, as far as one agent knows.
     *
     * @param required whether the agent has {@code security.admission: passport}
     * @param checked whether it checks passports, which needs an authority and envelope version 3
     * @param members the number of live members in its group, including itself
     * @param unproven how many of them have not presented a valid passport to it
     * @param names the names of those, up to 20
     * @param openAdmin whether the agent relies on passports, and yet gives the role {@code admin} to callers without credentials
     */
    public record AdmissionDocument(
            boolean required,
            boolean checked,
            int members,
            int unproven,
            List<String> names,
            @Nullable Boolean openAdmin) {}

    /**
     * A published revocation.
     *
     * @param agent the old name of {@code agentId}
     * @param agentId the id of the agent whose passport is revoked
     * @param untilMillis until when agents retain it, in milliseconds since the Unix epoch
     * @param renewed whether the agent has a later passport, which is still valid
     */
    public record RevocationDocument(String agent, String agentId, long untilMillis, boolean renewed) {}

    /**
     * The revocations that an agent has received.
     *
     * @param revocations ordered by agent id
     * @param retiredIds the ids of the retired issuers that are not revoked
     * @param file both with their signatures, as the text to save for {@code murmur verify}
     * @param partial whether the agent may lack some, because it is joining, leaving, full, out of sync or cut off
     */
    public record RevocationsDocument(
            List<RevocationDocument> revocations, List<String> retiredIds, String file, boolean partial) {}
}
