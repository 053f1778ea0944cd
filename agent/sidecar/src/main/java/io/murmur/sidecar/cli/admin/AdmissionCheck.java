package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admission.AdmissionDocuments.AdmissionDocument;
import java.util.List;

/** The part of {@code murmur doctor} that shows whether a swarm can require passports. */
final class AdmissionCheck {
    private AdmissionCheck() {}

    /** Returns one line if the agent checks passports without requiring them, otherwise none. */
    static List<String> notes(Client client) {
        AdmissionDocument admission;
        try {
            admission = Json.read(client.get("/v1/admission"), AdmissionDocument.class);
        } catch (Failure failure) {
            return List.of(); // earlier releases lack the route, and any other failure is a finding already
        }
        if (admission.required() || !admission.checked()) {
            return List.of();
        }
        String members = admission.members() + " members of this agent's group";
        return List.of("passports are not required; "
                + (admission.unproven() == 0
                        ? "all " + members + " have presented a valid one"
                        : admission.unproven() + " of the " + members + " have presented no valid one: "
                                + Display.line(String.join(", ", admission.names()))));
    }
}
