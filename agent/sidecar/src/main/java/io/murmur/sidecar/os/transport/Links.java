package io.murmur.sidecar.os.transport;

import io.murmur.config.LocalAddress;
import io.murmur.config.LocalAddress.Lifetime;
import io.murmur.protocol.path.Subnet;
import io.murmur.protocol.roster.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * This machine's network interfaces and routes.
 *
 * @param links the interfaces that are up, except loopback
 * @param routing looks up the source address for a destination
 */
public record Links(List<Link> links, Routing routing) {
    /** Linux's routing table. Columns: interface, destination, gateway, flags, two counters, metric, mask. */
    private static final Path ROUTES = Path.of("/proc/net/route");

    private static final int METRIC = 6;
    private static final int MASK = 7;

    /** Container and VM interfaces, whose addresses are the same on every host. */
    private static final Pattern VIRTUAL = Pattern.compile(
            "(docker|br-|veth|virbr|podman|cni|cbr|cali|cilium|flannel|kube|lxcbr|lxdbr|lxc|vnet|vmnet|vboxnet|weave).*");

    /** A network interface. */
    public record Link(String name, int index, List<LocalAddress> assigned) {
        public Link {
            assigned = assigned.stream().sorted(LocalAddress.BEST_FIRST).toList();
        }

        public List<InetAddress> addresses() {
            return assigned.stream().map(LocalAddress::address).toList();
        }
    }

    private Stream<LocalAddress> assigned() {
        return links.stream().flatMap(link -> link.assigned.stream());
    }

    public List<Subnet> subnets() {
        return assigned()
                .map(each -> new Subnet(host(each.address()), each.prefixBits()))
                .toList();
    }

    public boolean has(InetAddress address, Lifetime lifetime) {
        return assigned()
                .anyMatch(each -> each.lifetime() == lifetime && each.address().equals(address));
    }

    /** Replaces a temporary address, which routes prefer as their source, with a stable one of its /64. */
    public InetAddress stable(InetAddress source) {
        return assigned()
                .filter(each -> each.lifetime() == Lifetime.STABLE)
                .map(LocalAddress::address)
                .filter(each -> host(each).isNear(host(source)) && has(source, Lifetime.TEMPORARY))
                .findFirst()
                .orElse(source);
    }

    private static Address host(InetAddress address) {
        return Addresses.of(new InetSocketAddress(address, 0));
    }

    /** Looks up the local address from which a datagram to a destination would be sent. */
    public interface Routing {
        Optional<InetAddress> sourceAddress(InetSocketAddress to);
    }

    /** Reads the current interfaces. */
    public static Links now() {
        List<Link> links = new ArrayList<>();
        List<String> ipv6Table = LocalAddress.ipv6Table();
        try (Stream<NetworkInterface> all = NetworkInterface.networkInterfaces()) {
            for (NetworkInterface link : all.toList()) {
                if (link.isUp() && !link.isLoopback()) {
                    links.add(new Link(link.getName(), link.getIndex(), LocalAddress.of(link, ipv6Table)));
                }
            }
        } catch (SocketException e) {
            // this system cannot list its interfaces
            return new Links(List.of(), Links::route);
        }
        return new Links(inOrder(links, routes()), Links::route);
    }

    /**
     * Orders interfaces by how likely other machines are to reach them: those with a default route first, by metric,
     * then the rest by index. Container and VM interfaces are omitted unless they have a default route.
     *
     * @param routes the lines of {@code /proc/net/route}
     */
    static List<Link> inOrder(List<Link> links, List<String> routes) {
        List<String> defaults = routes.stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(field -> field.length > MASK && field[1].equals("00000000") && field[MASK].equals("00000000"))
                .sorted(Comparator.comparingInt(field -> Integer.parseInt(field[METRIC])))
                .map(field -> field[0])
                .toList();
        return links.stream()
                .filter(link -> defaults.contains(link.name)
                        || !VIRTUAL.matcher(link.name).matches())
                .sorted(Comparator.comparingInt((Link link) -> Math.floorMod(defaults.indexOf(link.name), 1 << 16))
                        .thenComparingInt(Link::index))
                .toList();
    }

    private static List<String> routes() {
        try {
            return Files.readAllLines(ROUTES);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Looks up a route by connecting a UDP socket, which sends nothing. */
    public static Optional<InetAddress> route(InetSocketAddress to) {
        try (DatagramChannel socket = DatagramChannel.open()) {
            socket.connect(to);
            return socket.getLocalAddress() instanceof InetSocketAddress from
                    ? Optional.of(from.getAddress())
                    : Optional.empty();
        } catch (IOException | UnresolvedAddressException | UnsupportedAddressTypeException e) {
            return Optional.empty();
        }
    }
}
