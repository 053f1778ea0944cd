package io.murmur.protocol.host;

import io.murmur.protocol.roster.Address;
import java.util.LinkedHashSet;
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
    public SeedList {
        configured = List.copyOf(new LinkedHashSet<>(configured));
    }

    public static SeedList of(List<Address> configured) {
        return new SeedList(configured, false, List.of());
    }

    /** Returns whether there is no seed, nor a name that may resolve to one. */
    public boolean isEmpty() {
        return configured.isEmpty() && !unresolved && remembered.isEmpty();
    }

    /** Returns the configured and the remembered addresses, each once. */
    public List<Address> addresses() {
        return remembered.isEmpty()
                ? configured
                : Stream.concat(configured.stream(), remembered.stream())
                        .distinct()
                        .toList();
    }

    /** Returns the addresses without an agent's own. */
    public List<Address> without(Address self) {
        List<Address> all = addresses();
        return all.contains(self)
                ? all.stream().filter(address -> !address.equals(self)).toList()
                : all;
    }

    /**
     * Returns whether the configuration names another agent. If so, the agent waits for a seed indefinitely. An
     * unresolved name counts, or an outage of DNS would make the agent start a swarm of its own.
     */
    public boolean namesOthersThan(Address self) {
        return unresolved || configured.size() > (configured.contains(self) ? 1 : 0);
    }
}
