package io.murmur.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalAddressTest {
    @Test
    void stableAddressesComeBeforeTemporaryDeprecatedAndDuplicateOnes() {
        List<String> table = List.of(
                "20010db8000000000000000000000001 02 40 00 a0     eth0",
                "20010db8000000000000000000000002 02 40 00 21     eth0",
                "20010db8000000000000000000000003 02 40 00 c8     eth0",
                "20010db8000000000000000000000004 102 40 00 01     eth0",
                "20010db8000000000000000000000005 02 40 00 00     eth0",
                "fd000000000000000000000000000001 02 40 00 80     eth0");
        List<InetAddress> expected = Stream.of(
                        "32.1.13.184",
                        "2001:db8::5",
                        "fd00::1",
                        "2001:db8::4",
                        "2001:db8::1",
                        "2001:db8::2",
                        "2001:db8::3")
                .map(InetAddress::ofLiteral)
                .toList();
        assertEquals(
                expected,
                expected.reversed().stream()
                        .map(address -> LocalAddress.of(address, 24, table))
                        .sorted(LocalAddress.BEST_FIRST)
                        .map(LocalAddress::address)
                        .toList());
    }
}
