package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.config.LocalAddress;
import io.murmur.config.LocalAddress.Lifetime;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import io.murmur.sidecar.os.transport.Links.Link;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvertisedAddressTest {
    private static final InetSocketAddress WILDCARD = socket("0.0.0.0", 7946);
    private static final Address SEED = Addresses.of(socket("10.0.0.9", 7946));
    private static final Link ETH0 =
            new Link("eth0", 2, List.of(stable("fe80::1"), stable("2001:db8::7"), stable("192.168.1.20")));

    private static InetAddress ip(String literal) {
        return InetAddress.ofLiteral(literal);
    }

    private static LocalAddress stable(String literal) {
        return new LocalAddress(ip(literal), literal.contains(":") ? 64 : 22, Lifetime.STABLE);
    }

    private static InetSocketAddress socket(String literal, int port) {
        return new InetSocketAddress(ip(literal), port);
    }

    /** Returns a machine whose routes map each destination to a source address. */
    private static Links machine(Map<String, String> sources, Link... links) {
        return new Links(
                List.of(links),
                to -> Optional.ofNullable(sources.get(to.getAddress().getHostAddress()))
                        .map(AdvertisedAddressTest::ip));
    }

    private static String advertised(InetSocketAddress bound, List<Address> seeds, Links links) {
        return Addresses.text(AdvertisedAddress.of("", bound, seeds, links).address());
    }

    @Test
    void advertisesTheSourceAddressOfTheRouteToASeed() {
        Links machine = machine(Map.of("10.0.0.9", "10.0.0.2"), ETH0);
        assertEquals("10.0.0.2:7946", advertised(WILDCARD, List.of(SEED), machine));
    }

    @Test
    void aSeedOnLoopbackDoesNotHideTheAgentFromOtherMachines() {
        Links machine = machine(Map.of("127.0.0.1", "127.0.0.1"), ETH0);
        assertEquals(
                "192.168.1.20:7946", advertised(WILDCARD, List.of(Addresses.of(socket("127.0.0.1", 7956))), machine));
    }

    @Test
    void withoutSeedsAdvertisesTheFirstInterfaceWithAUsableAddress() {
        Link six = new Link("eth1", 3, List.of(stable("2001:db8::8")));
        assertEquals("192.168.1.20:7946", advertised(WILDCARD, List.of(), machine(Map.of(), six, ETH0)));
        assertEquals("[2001:db8::8]:7946", advertised(socket("::", 7946), List.of(), machine(Map.of(), six, ETH0)));
        assertEquals("127.0.0.1:7946", advertised(WILDCARD, List.of(), machine(Map.of())));
    }

    @Test
    void advertisesTheStableAddressBesideATemporarySourceAndOffersNoDeprecatedOne() {
        LocalAddress temporary = new LocalAddress(ip("fd00::1"), 64, Lifetime.TEMPORARY);
        LocalAddress deprecated = new LocalAddress(ip("2001:db8::1"), 64, Lifetime.DEPRECATED);
        Links machine = machine(
                Map.of("fd09:0:0:0:0:0:0:9", "fd00::1"),
                new Link("eth0", 2, List.of(deprecated, temporary, stable("fd00::5"), stable("2001:db8::5"))));
        assertEquals("[2001:db8::5]:7946", advertised(socket("::", 7946), List.of(), machine));

        AdvertisedAddress routed =
                AdvertisedAddress.of("", socket("::", 7946), List.of(Addresses.of(socket("fd09::9", 7946))), machine);
        assertEquals("[fd00::5]:7946", Addresses.text(routed.address()));
        assertEquals(
                List.of("[2001:db8::5]:7946", "[fd00::1]:7946"),
                routed.others().stream().map(Addresses::text).toList());
    }

    @Test
    void advertisesASpecificBindAddress() {
        assertEquals("10.1.1.1:7946", advertised(socket("10.1.1.1", 7946), List.of(SEED), machine(Map.of(), ETH0)));
    }

    @ParameterizedTest
    @CsvSource({
        "10.2.2.2, 10.2.2.2:7946",
        "10.2.2.2:9000, 10.2.2.2:9000",
        "2001:db8::5, [2001:db8::5]:7946",
        "[2001:db8::5], [2001:db8::5]:7946",
        "[2001:db8::5]:9000, [2001:db8::5]:9000"
    })
    void advertisesAConfiguredAddressWithOrWithoutAPort(String configured, String expected) {
        AdvertisedAddress advertised =
                AdvertisedAddress.of(configured, WILDCARD, List.of(SEED), machine(Map.of(), ETH0));
        assertEquals(expected, Addresses.text(advertised.address()));
    }

    @Test
    void rejectsAnUnroutableAddress() {
        Links machine = machine(Map.of(), ETH0);
        for (String nowhere : List.of("0.0.0.0", "::", "fe80::1")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> AdvertisedAddress.of(nowhere, WILDCARD, List.of(), machine),
                    nowhere);
        }
    }

    @Test
    void offersTheOtherAddressesOfTheMachineAndRespondsFromEachOfSeveral() {
        Links machine = machine(Map.of("10.0.0.9", "10.0.0.2"), ETH0, new Link("wg0", 3, List.of(stable("10.0.0.2"))));
        AdvertisedAddress advertised = AdvertisedAddress.of("", WILDCARD, List.of(SEED), machine);

        assertEquals("192.168.1.20:7946", Addresses.text(advertised.others().getFirst()));
        assertEquals(List.of(ip("10.0.0.2"), ip("192.168.1.20")), advertised.ambiguous(machine));
        assertEquals(List.of(), advertised.ambiguous(machine(Map.of(), ETH0)));
    }
}
