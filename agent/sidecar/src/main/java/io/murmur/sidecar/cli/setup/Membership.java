package io.murmur.sidecar.cli.setup;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.feature.enrol.Grant;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.util.Map;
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
        return Map.of(
                "swarm.id", grant.swarmId(),
                "swarm.topology", grant.hierarchical() ? "hierarchical" : "flat",
                "security.returnWithin", new ConfigDuration(grant.returnWithin().toNanos()).toString());
    }
}
