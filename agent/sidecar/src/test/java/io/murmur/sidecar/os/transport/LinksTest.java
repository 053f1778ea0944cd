package io.murmur.sidecar.os.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.transport.Links.Link;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final String HEAD =
            "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT";

    private static Link link(String name, int index) {
        return new Link(name, index, List.of());
    }

    private static List<String> order(List<Link> links, String... routes) {
        return Links.inOrder(
                        links, Stream.concat(Stream.of(HEAD), Stream.of(routes)).toList())
                .stream()
                .map(Link::name)
                .toList();
    }

    @Test
    void ordersByDefaultRouteMetricAndOmitsContainerBridges() {
        List<Link> links = List.of(
                link("docker0", 3), link("br-0a1b2c3d4e5f", 4), link("eth1", 2), link("wlan0", 6), link("eth0", 5));
        assertEquals(List.of("eth1", "eth0", "wlan0"), order(links));
        assertEquals(
                List.of("eth0", "wlan0", "eth1"),
                order(
                        links,
                        "wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0",
                        "eth0\t00000000\t0101A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0",
                        "docker0\t000011AC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0"));
    }

    @Test
    void includesABridgeThatHasTheDefaultRoute() {
        List<Link> links = List.of(link("eth0", 2), link("br-lan", 3));
        assertEquals(
                List.of("br-lan", "eth0"),
                order(links, "br-lan\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0"));
    }

    @Test
    void theRouteToLoopbackStartsAtLoopback() {
        Links here = Links.now();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        assertEquals(Optional.of(loopback), here.routing().sourceAddress(new InetSocketAddress(loopback, 9)));
        assertTrue(here.links().stream().noneMatch(link -> link.name().startsWith("docker")));
    }
}
