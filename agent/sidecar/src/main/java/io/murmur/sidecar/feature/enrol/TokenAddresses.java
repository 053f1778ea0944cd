package io.murmur.sidecar.feature.enrol;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the addresses that a join token holds. */
public final class TokenAddresses {
    /** The file in an issuer's data directory with the DNS names of the swarm's first token. */
    private static final String NAMES = "issuer.names";

    private TokenAddresses() {}

    /**
     * Parses comma-separated addresses, DNS names and interface names.
     *
     * @throws IllegalArgumentException if another machine could not send to one
     */
    public static List<HostPort> parse(String text, int defaultPort) {
        List<HostPort> all = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            HostPort address = HostPort.parse(part, defaultPort);
            InetAddress literal = address.isLiteral() ? InetAddress.ofLiteral(address.host()) : null;
            if (!address.host().matches("[\\w.:-]+")) {
                throw new IllegalArgumentException("not a host: " + part);
            }
            if (literal != null
                    && (literal.isAnyLocalAddress() || literal.isMulticastAddress() || address.isLinkLocal())) {
                throw new IllegalArgumentException("other machines cannot reach an issuer at " + address.host());
            }
            all.add(address);
        }
        return all;
    }

    /** Replaces the names of interfaces, which mean nothing on another machine. */
    public static List<HostPort> resolveInterfaces(List<HostPort> addresses) throws UnknownHostException {
        List<HostPort> resolved = new ArrayList<>();
        for (HostPort address : addresses) {
            resolved.add(address.resolveInterface());
        }
        return resolved;
    }

    /** Returns an issuer's advertised address. Unless that is configured, one of the other IP version follows. */
    public static List<HostPort> own(Config.Agent agent, InetSocketAddress advertised, Links links) {
        HostPort first = HostPort.parse(Addresses.text(advertised));
        HostPort bind = agent.bind();
        if (!agent.advertise().isEmpty()
                || !bind.isLiteral()
                || !InetAddress.ofLiteral(bind.host()).isAnyLocalAddress()) {
            return List.of(first);
        }
        int port = bind.port() == 0 ? first.port() : bind.port();
        Stream<HostPort> other = links.links().stream()
                .flatMap(link -> link.addresses().stream())
                .filter(address -> !address.isLinkLocalAddress()
                        && address.getAddress().length
                                != advertised.getAddress().getAddress().length)
                .map(address -> HostPort.parse(Addresses.text(new InetSocketAddress(address, port))));
        return Stream.concat(Stream.of(first), other.limit(1)).toList();
    }

    /** Saves a token's DNS names for later tokens. A name may stand for several issuers, so none advertises it. */
    public static void saveNames(Path directory, JoinToken token) throws IOException {
        String names = token.seeds().stream()
                .filter(seed -> !seed.isLiteral())
                .map(seed -> seed + "\n")
                .collect(Collectors.joining());
        if (!names.isEmpty()) {
            DurableFiles.create(directory.resolve(NAMES), names.getBytes(StandardCharsets.UTF_8), Readers.ALL);
        }
    }

    static List<HostPort> savedNames(Path directory, int defaultPort) {
        try {
            return Files.readAllLines(directory.resolve(NAMES)).stream()
                    .filter(line -> !line.isBlank())
                    .flatMap(line -> parse(line, defaultPort).stream())
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // most issuers have none, and `invite` shows what a token holds
        }
    }
}
