package io.murmur.sidecar.host.node;

import io.murmur.config.HostPort;
import io.murmur.config.LocalAddress.Lifetime;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.path.Subnet;
import io.murmur.protocol.roster.Address;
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
 * The addresses that the host offers its agent, which checks them with its peers. For the wildcard address, the best is the
 * source address of the route to a seed.
 *
 * @param address the best, which the agent advertises first
 * @param others the machine's other addresses, if the agent may take them
 * @param reason the reason for the choice, for the log
 */
public record AdvertisedAddress(Address address, List<Address> others, List<Subnet> subnets, String reason) {
    private static final String CONFIGURED = "agent.advertise";
    private static final String BOUND = "agent.bind";

    /** The most addresses that get a socket of their own. */
    private static final int SOCKETS_MAX = 8;

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.node.AdvertisedAddress");

    /**
     * Returns the configured address, or else the bound one, or for a wildcard the machine's best address.
     *
     * @param seeds the configured seeds. A former peer may be on a network that no other member reaches, such as a bridge
     * @throws UncheckedIOException if the configured address cannot be resolved
     * @throws IllegalArgumentException if other agents could not send to it
     */
    public static AdvertisedAddress of(String configured, InetSocketAddress bound, List<Address> seeds, Links links) {
        if (!configured.isEmpty()) {
            return new AdvertisedAddress(
                    configured(configured, bound.getPort()), List.of(), links.subnets(), CONFIGURED);
        }
        if (!bound.getAddress().isAnyLocalAddress()) {
            return new AdvertisedAddress(Addresses.of(bound), List.of(), links.subnets(), BOUND);
        }
        boolean ipv4Only = bound.getAddress() instanceof Inet4Address;
        for (Address seed : seeds) {
            Optional<InetAddress> from =
                    sourceAddress(seed, links.routing(), ipv4Only).map(links::stable);
            if (from.isPresent()) {
                return chosen(
                        from.get(), bound, links, "the source address of the route to seed " + Addresses.text(seed));
            }
        }
        for (Links.Link link : links.links()) {
            Optional<InetAddress> best = best(link.addresses().stream(), ipv4Only);
            if (best.isPresent()) {
                return chosen(
                        best.get(),
                        bound,
                        links,
                        "the address of " + link.name()
                                + (seeds.isEmpty() ? "" : ", since there is no route to a seed"));
            }
        }
        return routable(links)
                .findFirst()
                .map(six -> chosen(six, bound, links, "this machine has only IPv6"))
                .orElseGet(() ->
                        chosen(InetAddress.getLoopbackAddress(), bound, links, "this machine has no routable address"));
    }

    private static AdvertisedAddress chosen(InetAddress address, InetSocketAddress bound, Links links, String reason) {
        List<Address> all = Stream.concat(Stream.of(address), routable(links))
                .filter(each -> each.equals(address) || !links.has(each, Lifetime.DEPRECATED))
                .map(each -> Addresses.of(new InetSocketAddress(each, bound.getPort())))
                .distinct()
                .toList();
        return new AdvertisedAddress(all.getFirst(), all.subList(1, all.size()), links.subnets(), reason);
    }

    /** Returns the IPv4 addresses first, because a machine can have many temporary IPv6 ones. */
    private static Stream<InetAddress> routable(Links links) {
        return links.links().stream()
                .flatMap(link -> link.addresses().stream())
                .filter(address -> best(Stream.of(address), false).isPresent())
                .sorted(Comparator.comparingInt(address -> address.getAddress().length));
    }

    static InetSocketAddress bind(HostPort configured) {
        try {
            return configured.resolve();
        } catch (IOException e) {
            throw new IllegalArgumentException(BOUND + ": cannot listen at " + configured + ": " + e.getMessage(), e);
        }
    }

    /** Returns the machine's addresses that are not alone in their version of IP, so that a route may prefer another. */
    List<InetAddress> ambiguous(Links links) {
        InetAddress own = Addresses.socket(address).getAddress();
        List<InetAddress> all = routable(links)
                .sorted(Comparator.comparing(each -> !each.equals(own)))
                .toList();
        return all.stream()
                .filter(one -> all.stream().anyMatch(other -> !other.equals(one) && other.getClass() == one.getClass()))
                .limit(SOCKETS_MAX)
                .toList();
    }

    /** Chooses again. A configured interface is followed, but a DNS name is resolved only once. */
    AdvertisedAddress refresh(String configured, InetSocketAddress bound, List<Address> seeds, Links links) {
        if (!isConfigured()) {
            return of("", bound, seeds, links);
        }
        try {
            HostPort now = HostPort.parse(configured, bound.getPort()).resolveInterface();
            return now.isLiteral() ? of(now.toString(), bound, seeds, links) : this;
        } catch (IOException e) {
            return this; // the interface has no address at the moment
        }
    }

    private boolean isConfigured() {
        return reason.equals(CONFIGURED);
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
        return best(routing.sourceAddress(Addresses.socket(seed.relay())).stream(), ipv4Only);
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
        if (!isConfigured() && !reason.equals(BOUND)) {
            LOG.log(
                    Logger.Level.INFO,
                    "advertising {0}: {1} (set agent.advertise to override)",
                    Addresses.text(address),
                    reason);
        }
        return this;
    }

    /** Has the agent check these addresses. On loopback all agents reach each other, or the network has yet to come up. */
    void applyTo(Paths paths) {
        if (!Addresses.socket(address).getAddress().isLoopbackAddress()) {
            paths.subnets(subnets);
            paths.addresses(Stream.concat(Stream.of(address), others.stream()).toList(), isConfigured());
        }
    }
}
