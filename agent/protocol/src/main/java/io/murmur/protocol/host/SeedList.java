package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where an agent looks for its swarm.
 *
 * @param configured the present addresses of the configured seeds
 * @param unresolved whether a configured name has no address at present
 * @param remembered the addresses of members from the agent's last run
 */
public record SeedList(List<Address> configured, boolean unresolved, List<Address> remembered) {
    public static SeedList of(List<Address> configured) {
        return new SeedList(configured, false, List.of());
    }

    public List<Address> addresses() {
        return remembered.isEmpty()
                ? configured
                : Stream.concat(configured.stream(), remembered.stream())
                        .distinct()
                        .toList();
    }

    /** Returns whether the configuration names another agent. Then the agent waits for a seed without a timeout. */
    public boolean namesOthersThan(Address self) {
        return unresolved || configured.stream().anyMatch(address -> !address.equals(self));
    }
}
