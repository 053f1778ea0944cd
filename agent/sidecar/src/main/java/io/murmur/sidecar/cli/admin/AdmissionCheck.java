package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.AdmissionDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@code murmur doctor} that says how an agent is protected against members that lie.
 *
 * @param admission null if the agent is of a release without passports
 */
record AdmissionCheck(boolean pairKeys, @Nullable AdmissionDocument admission) {
    static AdmissionCheck of(Client client, HealthDocument health) {
        boolean pairKeys = health.provenSenders();
        try {
            return new AdmissionCheck(pairKeys, client.get("/v1/admission", AdmissionDocument.class));
        } catch (Failure failure) {
            return new AdmissionCheck(pairKeys, null); // any other cause than a missing route is a finding already
        }
    }

    /** Returns the highest level of protection that is on: {@code key}, {@code pair-keys} or {@code passports}. */
    String protection() {
        return admission != null && admission.required() ? "passports" : pairKeys ? "pair-keys" : "key";
    }

    /** Returns one line about the protection, and another if the agent checks passports without requiring them. */
    List<String> notes() {
        boolean optional = admission != null && !admission.required() && admission.checked();
        String level = "protection: "
                + switch (protection()) {
                    case "passports" ->
                        "pair keys and passports; only admitted agents are members, each under its own name";
                    case "pair-keys" ->
                        "pair keys" + (optional ? "" : ", but no passports")
                                + "; any holder of the swarm key can run many members";
                    default -> "only the swarm key; `murmur init` creates a swarm with pair keys and passports";
                };
        if (admission == null || !optional) {
            return List.of(level);
        }
        String members = admission.members() + " members of this agent's group";
        return List.of(
                level,
                "passports are not required; "
                        + (admission.unproven() == 0
                                ? "all " + members + " have presented a valid one"
                                : admission.unproven() + " of the " + members + " have presented no valid one: "
                                        + Display.line(String.join(", ", admission.names()))));
    }

    /** Returns a line if callers without credentials can administer the agent, or else null. */
    @Nullable
    String exposure() {
        return admission != null && Boolean.TRUE.equals(admission.openAdmin())
                ? "access: every program that reaches the API is admin, and at an issuer can admit members and obtain the"
                        + " swarm key. Set `api.role: write` and an api.socket that is closed to other users, or api.tokens"
                : null;
    }
}
