package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.access.Team;

/**
 * The caller that a worker sees. Workers grant permissions by id, so a team's job never has that of its gateway.
 *
 * @param team empty, like {@code job}, if the caller is in none
 */
public record CallOrigin(String id, String name, String team, String job) {
    public static CallOrigin of(Received call) {
        String principal = call.metadata().principal();
        String team = Team.ofJob(principal);
        return principal.isEmpty()
                ? new CallOrigin(Encodings.hex(call.caller()), call.callerName(), "", "")
                : new CallOrigin(principal, principal, team, principal.substring(principal.indexOf('/') + 1));
    }
}
