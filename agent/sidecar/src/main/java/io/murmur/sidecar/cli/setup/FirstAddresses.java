package io.murmur.sidecar.cli.setup;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.enrol.TokenAddresses;
import io.murmur.sidecar.host.node.AdvertisedAddress;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.os.transport.Links;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a new swarm's first agent is reached.
 *
 * @param seeds the addresses in the first token
 * @param advertise what to save as {@code agent.advertise}; empty for nothing
 */
record FirstAddresses(List<HostPort> seeds, String advertise) {
    /** @param options the values of {@code --address} */
    static FirstAddresses of(List<String> options, Config.Agent agent, Links links) throws IOException {
        int port = agent.bind().port();
        if (options.isEmpty() && port == 0) {
            throw Failure.misuse("--bind needs a fixed port, because the token contains it");
        }
        int defaultPort = port == 0 ? SetupCommand.GOSSIP_PORT : port;
        if (!agent.advertise().isEmpty()) {
            HostPort own = SetupCommand.parse(
                            "--advertise", agent.advertise(), text -> TokenAddresses.parse(text, defaultPort))
                    .getFirst();
            return new FirstAddresses(
                    TokenAddresses.resolveInterfaces(options.isEmpty() ? List.of(own) : parse(options, own.port())),
                    "");
        }
        InetSocketAddress bound = agent.bind().resolve();
        boolean wildcard = bound.getAddress().isAnyLocalAddress();
        // The JDK binds 0.0.0.0 for both IP versions.
        InetSocketAddress socket = wildcard ? new InetSocketAddress(InetAddress.ofLiteral("::"), port) : bound;
        InetSocketAddress automatic = Addresses.socket(
                AdvertisedAddress.of("", socket, List.of(), links).address());
        if (options.isEmpty()) {
            return new FirstAddresses(TokenAddresses.own(agent, automatic, links), "");
        }
        List<InetSocketAddress> local = wildcard
                ? links.links().stream()
                        .flatMap(link -> link.addresses().stream())
                        .map(address -> new InetSocketAddress(address, port))
                        .toList()
                : List.of(bound);
        List<HostPort> given = parse(options, defaultPort);
        return new FirstAddresses(
                TokenAddresses.resolveInterfaces(given), port == 0 ? "" : choose(given, local, automatic));
    }

    /** Further addresses may be those of later issuers, so one of this machine wins over the first. */
    private static String choose(List<HostPort> given, List<InetSocketAddress> local, InetSocketAddress automatic)
            throws IOException {
        List<HostPort> usable = new ArrayList<>();
        for (HostPort address : given) {
            if (address.resolveInterface().isLiteral()
                    && !address.resolve().getAddress().isLoopbackAddress()) {
                usable.add(address);
            }
        }
        for (HostPort address : usable) {
            if (local.contains(address.resolve())) {
                return given.size() > 1 && address.resolve().equals(automatic) ? "" : address.toString();
            }
        }
        return usable.contains(given.getFirst()) ? given.getFirst().toString() : "";
    }

    static List<HostPort> parse(List<String> options, int defaultPort) {
        List<HostPort> all = SetupCommand.parse(
                "--address", String.join(",", options), text -> TokenAddresses.parse(text, defaultPort));
        if (all.size() > JoinToken.SEEDS_MAX) {
            throw Failure.misuse(
                    "a token holds at most " + JoinToken.SEEDS_MAX + " addresses; a name may resolve to more");
        }
        return all;
    }
}
