package io.murmur.sidecar.host.node;

import io.murmur.config.HostPort;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.transport.Addresses;
import java.lang.System.Logger;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses through which the agent finds its swarm: the configured seeds, whose names are resolved periodically,
 * and peers saved by the previous run. Only one thread at a time may resolve them.
 */
final class Seeds {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.Seeds");

    private volatile List<HostPort> configured;
    private final List<Address> remembered;
    private final Set<HostPort> missing = new HashSet<>();

    Seeds(List<HostPort> configured, List<Address> remembered) {
        this.configured = configured;
        this.remembered = remembered;
    }

    /** Replaces the configured seeds. Thread-safe. */
    void configure(List<HostPort> next) {
        configured = next;
    }

    /** Returns whether any seed is configured. */
    boolean configured() {
        return !configured.isEmpty();
    }

    /** Returns whether any seed is a name, whose addresses may change. */
    boolean hasNames() {
        return configured.stream().anyMatch(seed -> !seed.isLiteral());
    }

    /** Resolves the configured names. May block. */
    SeedList resolve() {
        Set<Address> found = new LinkedHashSet<>();
        boolean unresolved = false;
        for (HostPort seed : configured) {
            List<Address> addresses = resolve(seed);
            found.addAll(addresses);
            unresolved |= addresses.isEmpty();
            if (!addresses.isEmpty()) {
                missing.remove(seed);
            } else if (missing.add(seed)) {
                LOG.log(Logger.Level.WARNING, "seed {0} does not resolve to a usable address; will retry", seed);
            }
        }
        return new SeedList(List.copyOf(found), unresolved, remembered);
    }

    private static List<Address> resolve(HostPort seed) {
        try {
            return seed.resolveAll().stream()
                    .filter(socket -> !Addresses.needsZone(socket.getAddress()))
                    .map(Addresses::of)
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
