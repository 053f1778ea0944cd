package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.IpLiteral;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the hosts that a check registered through the API may contact. Otherwise any client that may register a
 * service could use the agent to probe other hosts.
 *
 * @param allowed the hosts in {@code services.reach}
 * @param isLocal whether an address belongs to this host
 */
record CheckAllowlist(List<String> allowed, Predicate<InetAddress> isLocal) {
    private static final String LOCALHOST = "localhost";

    /** Allows this host and the given ones. */
    static CheckAllowlist of(List<String> allowed) {
        return new CheckAllowlist(allowed, CheckAllowlist::isOfThisMachine);
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns why a check is rejected, or null if it is allowed. Resolves no names. */
    @Nullable
    String rejection(CheckSpec check) {
        if (!check.command().isEmpty()) {
            return "command checks are accepted only from the configuration file, in services.register";
        }
        String host = check.host();
        boolean local = host.isEmpty()
                || host.equals(LOCALHOST)
                || (IpLiteral.isAddress(host) && isLocal.test(InetAddress.ofLiteral(host)));
        return local || allowed.contains(host)
                ? null
                : "a check may contact only this host and those in services.reach, not " + host;
    }
}
