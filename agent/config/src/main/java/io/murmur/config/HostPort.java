package io.murmur.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A host and a port.
 *
 * @param host a name or an IP address, without brackets
 * @param port 0 to 65,535; 0 lets the operating system choose
 */
public record HostPort(String host, int port) {
    private static final int PORT_MAX = 0xFFFF;
    private static final Pattern LINK_LOCAL = Pattern.compile("fe[89ab][0-9a-f]:.*", Pattern.CASE_INSENSITIVE);

    public HostPort {
        if (host.isEmpty()
                || host.chars().anyMatch(c -> c <= ' ' || c == '[' || c == ']')
                || port < 0
                || port > PORT_MAX) {
            throw new IllegalArgumentException("not host:port: " + host + ":" + port);
        }
    }

    /**
     * Parses {@code host:port}, such as {@code 10.0.0.1:7946} or {@code [::1]:7946}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static HostPort parse(String text) {
        String stripped = text.strip();
        int colon = stripped.lastIndexOf(':');
        String host = colon < 0 ? "" : stripped.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("not host:port (an IPv6 address needs brackets): " + text);
        }
        try {
            return new HostPort(host, Integer.parseInt(stripped.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not host:port: " + text, e);
        }
    }

    /**
     * Parses a host with an optional port, such as {@code 10.0.0.1}, {@code 2001:db8::5} or {@code [2001:db8::5]:7946}.
     * Uses {@code defaultPort} if the port is absent or 0.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static HostPort parse(String text, int defaultPort) {
        String stripped = text.strip();
        boolean bracketed = stripped.startsWith("[");
        boolean single = stripped.indexOf(':') == stripped.lastIndexOf(':');
        if (bracketed ? !stripped.endsWith("]") : single && stripped.indexOf(':') >= 0) {
            HostPort parsed = parse(stripped);
            return parsed.port == 0 ? new HostPort(parsed.host, defaultPort) : parsed;
        }
        String host = bracketed ? stripped.substring(1, stripped.length() - 1) : stripped;
        if (host.indexOf(':') >= 0 && !isIpv6(host)) {
            throw new IllegalArgumentException("neither host:port nor an IPv6 address: " + text);
        }
        return new HostPort(host, defaultPort);
    }

    private static boolean isIpv6(String host) {
        try {
            return Inet6Address.ofLiteral(host) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns whether the host is a link-local IPv6 address (fe80::/10). Such an address is only meaningful with an
     * interface name (RFC 4007), so agents cannot gossip it.
     */
    public boolean isLinkLocal() {
        return LINK_LOCAL.matcher(host).matches();
    }

    /** Returns whether the host is an IP address, which needs no lookup. */
    public boolean isLiteral() {
        try {
            return InetAddress.ofLiteral(host) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Resolves the host: as the name of a network interface, or else with the system resolver. */
    public InetSocketAddress resolve() throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(resolveInterface().host), port);
    }

    /** Replaces the name of one of this machine's interfaces with its best address. Looks up no name. */
    public HostPort resolveInterface() throws UnknownHostException {
        NetworkInterface link;
        try {
            link = isLiteral() ? null : NetworkInterface.getByName(host);
        } catch (SocketException e) {
            return this; // this system cannot list its interfaces
        }
        if (link == null) {
            return this;
        }
        // On Linux, the JDK lists an interface's primary address last.
        byte[] best = LocalAddress.of(link, LocalAddress.ipv6Table()).reversed().stream()
                .filter(each -> !each.address().isLinkLocalAddress())
                .min(LocalAddress.BEST_FIRST)
                .map(each -> each.address().getAddress())
                .orElseThrow(() -> new UnknownHostException("the interface " + host + " has no routable address"));
        return new HostPort(InetAddress.getByAddress(best).getHostAddress(), port);
    }

    /** Resolves all addresses of the host, since one name may refer to many agents. */
    public List<InetSocketAddress> resolveAll() throws UnknownHostException {
        return Arrays.stream(InetAddress.getAllByName(host))
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }

    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
