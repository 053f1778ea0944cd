package io.murmur.sidecar.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.config.ConfigReader;
import io.murmur.config.HostPort;
import io.murmur.config.LocalAddress;
import io.murmur.config.LocalAddress.Lifetime;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.os.transport.Links;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code init} puts into the token and advertises. Opens no socket. */
class FirstAddressesTest {
    private static FirstAddresses choose(String machine, String agent, String option) throws Exception {
        List<Links.Link> links = Stream.of(machine.split(" ", -1))
                .map(address -> new Links.Link(
                        "eth", 1, List.of(new LocalAddress(InetAddress.ofLiteral(address), 24, Lifetime.STABLE))))
                .toList();
        return FirstAddresses.of(
                option.isEmpty() ? List.of() : List.of(option),
                ConfigReader.read("test", "agent: {bind: '0.0.0.0:9', " + agent + "}", Map.of())
                        .agent(),
                new Links(links, _ -> Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fe80::1 fd00::1   | ''                  | ''                 | [fd00::1]:9                       | ''
            10.0.0.1 fd00::1  | ''                  | ''                 | 10.0.0.1:9 [fd00::1]:9            | ''
            10.0.0.1 fd00::1  | advertise: 10.0.0.1 | ''                 | 10.0.0.1:9                        | ''
            10.0.0.1          | ''                  | 192.0.2.1          | 192.0.2.1:9                       | 192.0.2.1:9
            10.0.0.1          | ''                  | 192.0.2.1:8        | 192.0.2.1:8                       | 192.0.2.1:8
            10.0.0.1          | advertise: 10.0.0.1 | 192.0.2.1          | 192.0.2.1:9                       | ''
            10.0.0.1 10.8.0.1 | ''                  | 10.8.0.2,10.8.0.1  | 10.8.0.2:9 10.8.0.1:9             | 10.8.0.1:9
            10.0.0.1          | ''                  | 10.0.0.2,10.0.0.1  | 10.0.0.2:9 10.0.0.1:9             | ''
            10.0.0.1          | ''                  | 127.0.0.1          | 127.0.0.1:9                       | ''
            10.0.0.1          | ''                  | localhost,10.0.0.2 | localhost:9 10.0.0.2:9            | ''
            """)
    void chooses(String machine, String agent, String option, String seeds, String advertise) throws Exception {
        FirstAddresses first = choose(machine, agent, option);
        assertEquals(seeds, first.seeds().stream().map(HostPort::toString).collect(Collectors.joining(" ")));
        assertEquals(advertise, first.advertise());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "fe80::1", "224.0.0.1", "10.0.0.1/24", "10.0.0.1 10.0.0.2", "10.0.0.1,"})
    void refusesWhatNobodyCanSendTo(String option) {
        assertThrows(Failure.class, () -> choose("10.0.0.1", "", option));
    }

    @Test
    void anInterfaceStandsForItsAddress() throws Exception {
        HostPort loopback = new HostPort("127.0.0.1", 9);
        String name = NetworkInterface.getByInetAddress(loopback.resolve().getAddress())
                .getName();
        assertEquals(List.of(loopback), choose("10.0.0.1", "", name).seeds());
        assertEquals(
                List.of(loopback), choose("10.0.0.1", "advertise: " + name, "").seeds());
        assertEquals(loopback.resolve(), new HostPort(name, 9).resolve());
    }
}
