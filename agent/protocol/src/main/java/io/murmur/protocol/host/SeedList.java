package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * The addresses through which an agent joins.
 *
 * @param configured the current addresses of the configured seeds
 * @param unresolved whether any configured name currently fails to resolve
 * @param remembered the addresses of members from the agent's previous run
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

    /** Returns whether the configuration names another agent. If so, the agent waits for a seed indefinitely. */
    public boolean namesOthersThan(Address self) {
        return unresolved || configured.stream().anyMatch(address -> !address.equals(self));
    }
}
