package io.murmur.sidecar.host.node;

import io.murmur.config.HostPort;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The address at which other agents reach this one. An agent bound to the wildcard address picks the source address of
 * its route to a seed, and keeps it until it restarts. If that route changes, for example after a move to another
 * network, the agent raises a trouble.
 *
 * @param chosen whether the agent picked the address because none is configured
 * @param reason the reason for the choice, for the log
 */
public record AdvertisedAddress(Address address, boolean chosen, String reason) {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.AdvertisedAddress");

    /**
     * Returns the configured address, or else the bound one, or for a wildcard the machine's best address.
     *
     * @param seeds the seed addresses resolved so far
     * @throws UncheckedIOException if the configured address cannot be resolved
     * @throws IllegalArgumentException if other agents could not send to it
     */
    public static AdvertisedAddress of(String configured, InetSocketAddress bound, List<Address> seeds, Links links) {
        if (!configured.isEmpty()) {
            return new AdvertisedAddress(configured(configured, bound.getPort()), false, "agent.advertise");
        }
        if (!bound.getAddress().isAnyLocalAddress()) {
            return new AdvertisedAddress(Addresses.of(bound), false, "agent.bind");
        }
        boolean ipv4Only = bound.getAddress() instanceof Inet4Address;
        for (Address seed : seeds) {
            Optional<InetAddress> from = sourceAddress(seed, links.routing(), ipv4Only);
            if (from.isPresent()) {
                return chosen(from.get(), bound, "the source address of the route to seed " + Addresses.text(seed));
            }
        }
        for (Links.Link link : links.links()) {
            Optional<InetAddress> best = best(link.addresses().stream(), ipv4Only);
            if (best.isPresent()) {
                return chosen(
                        best.get(), bound, "the address of " + link.name() + ", since there is no route to a seed");
            }
        }
        return chosen(InetAddress.getLoopbackAddress(), bound, "this machine has no routable address");
    }

    private static AdvertisedAddress chosen(InetAddress address, InetSocketAddress bound, String reason) {
        return new AdvertisedAddress(Addresses.of(new InetSocketAddress(address, bound.getPort())), true, reason);
    }

    private static Address configured(String configured, int boundPort) {
        HostPort hostPort = HostPort.parse(configured, boundPort);
        try {
            InetSocketAddress socket = hostPort.resolve();
            if (socket.getAddress().isAnyLocalAddress() || Addresses.needsZone(socket.getAddress())) {
                throw new IllegalArgumentException("agent.advertise: other agents cannot send to "
                        + Addresses.text(socket) + "; set a routable address of this machine");
            }
            return Addresses.of(socket);
        } catch (IOException e) {
            throw new UncheckedIOException("agent.advertise: cannot resolve " + configured, e);
        }
    }

    /**
     * Returns the source address of the route to a seed. Empty for a loopback seed, since other machines cannot reach
     * loopback.
     */
    private static Optional<InetAddress> sourceAddress(Address seed, Links.Routing routing, boolean ipv4Only) {
        return best(routing.sourceAddress(Addresses.socket(seed)).stream(), ipv4Only);
    }

    /** Returns the first routable IPv4 address, or else the first IPv6 one unless {@code ipv4Only} is set. */
    private static Optional<InetAddress> best(Stream<InetAddress> addresses, boolean ipv4Only) {
        return addresses
                .filter(address -> !address.isLoopbackAddress()
                        && !address.isLinkLocalAddress()
                        && !address.isAnyLocalAddress()
                        && (!ipv4Only || address instanceof Inet4Address))
                .min(Comparator.comparingInt(address -> address.getAddress().length));
    }

    /** Logs the address if the agent picked it. */
    AdvertisedAddress log() {
        if (chosen) {
            LOG.log(
                    Logger.Level.INFO,
                    "advertising {0}: {1} (set agent.advertise to override)",
                    Addresses.text(address),
                    reason);
        }
        return this;
    }

    /** Raises a trouble if no route to a seed starts at the advertised address, and clears it otherwise. */
    void check(List<Address> seeds, Links.Routing routing, Troubles troubles) {
        if (!chosen) {
            return;
        }
        boolean ipv4Only = Addresses.socket(address).getAddress() instanceof Inet4Address;
        List<InetAddress> sources = seeds.stream()
                .flatMap(seed -> sourceAddress(seed, routing, ipv4Only).stream())
                .toList();
        InetAddress advertised = Addresses.socket(address).getAddress();
        if (sources.isEmpty() || sources.contains(advertised)) {
            troubles.clear(Trouble.ADDRESS, "this agent reaches its seeds from its advertised address again");
        } else {
            troubles.raise(
                    Trouble.ADDRESS,
                    "this agent advertises " + Addresses.text(address)
                            + ", but reaches its seeds from "
                            + sources.getFirst().getHostAddress() + ": restart it, or set agent.advertise");
        }
    }
}
