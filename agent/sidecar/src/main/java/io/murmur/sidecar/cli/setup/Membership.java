package io.murmur.sidecar.cli.setup;

import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What makes an agent a member of a swarm.
 *
 * @param grant the swarm's settings and keys, and the agent's passport
 * @param issuer null unless the agent is one of the swarm's first issuers
 */
record Membership(OwnerKey identity, Grant grant, @Nullable IssuerToken issuer) {
    /** Returns the settings that the swarm determines. */
    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("swarm.id", grant.swarmId());
        settings.put("swarm.topology", grant.hierarchical() ? "hierarchical" : "flat");
        settings.put(
                "security.returnWithin", new ConfigDuration(grant.returnWithin().toNanos()).toString());
        if (!grant.seeds().isEmpty()) {
            settings.put(
                    "agent.join", grant.seeds().stream().map(HostPort::toString).collect(Collectors.joining(",")));
        }
        return settings;
    }
}
