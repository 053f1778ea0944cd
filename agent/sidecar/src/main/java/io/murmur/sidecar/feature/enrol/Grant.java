package io.murmur.sidecar.feature.enrol;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.authority.Credential;
import java.time.Duration;
import java.util.List;

/**
 * Everything that an agent needs to become a member.
 *
 * @param keys the swarm's keys in Base64, the primary first
 * @param authority the public key that signed the issuer's delegation
 * @param returnWithin the issuer's {@code security.returnWithin}
 * @param seeds for {@code agent.join}
 */
public record Grant(
        String swarmId,
        boolean hierarchical,
        List<String> keys,
        Bytes authority,
        Credential credential,
        Duration returnWithin,
        List<HostPort> seeds) {
    Grant withSeeds(List<HostPort> others) {
        return new Grant(swarmId, hierarchical, keys, authority, credential, returnWithin, others);
    }

    /** Omits the keys, which must not appear in a log. */
    @Override
    public String toString() {
        return "Grant[" + swarmId + ", " + keys.size() + " keys]";
    }
}
