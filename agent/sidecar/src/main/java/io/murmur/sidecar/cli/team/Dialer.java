package io.murmur.sidecar.cli.team;

import io.murmur.config.HostPort;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.os.transport.Addresses;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Opens TCP connections, through the proxy in {@code HTTPS_PROXY} if there is one. The JDK's own sockets for proxies send
 * no password unless asked, and none at all with their defaults.
 */
final class Dialer {
    static final int TIMEOUT_MILLIS = 5_000;

    private static final int HEAD_BYTES_MAX = 8_192;

    private final @Nullable URI proxy;
    private final List<String> exceptions;

    Dialer(Map<String, String> environment) {
        String url = variable(environment, "HTTPS_PROXY");
        exceptions = List.of(
                variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+", -1));
        try {
            proxy = url.isEmpty() ? null : new URI(url.contains("://") ? url : "http://" + url).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw Failure.misuse("HTTPS_PROXY is no URL: " + e.getReason()); // it may have a password
        }
        if (proxy != null && (!"http".equalsIgnoreCase(proxy.getScheme()) || proxy.getHost() == null)) {
            throw Failure.misuse("HTTPS_PROXY must have the form http://[USER:PASSWORD@]HOST:PORT");
        }
    }

    private static String variable(Map<String, String> environment, String name) {
        String lower =
                environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip();
        return lower.isEmpty() ? environment.getOrDefault(name, "").strip() : lower;
    }

    /** Returns an address that always leads to the same machine, unless a proxy resolves it. */
    HostPort pin(HostPort to) throws UnknownHostException {
        if (usesProxy(to) || to.isLiteral()) {
            return to;
        }
        List<InetSocketAddress> all = to.resolveAll();
        return HostPort.parse(Addresses.text(all.get(ThreadLocalRandom.current().nextInt(all.size()))));
    }

    void connect(Socket socket, HostPort named, HostPort pinned) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        if (proxy == null || !usesProxy(named)) {
            socket.connect(pinned.resolve(), TIMEOUT_MILLIS);
            return;
        }
        int port = proxy.getPort() < 0 ? 80 : proxy.getPort();
        try {
            socket.connect(new InetSocketAddress(proxy.getHost(), port), TIMEOUT_MILLIS);
            askProxy(socket, named, proxy.getUserInfo());
        } catch (IOException e) {
            throw new IOException(
                    "the proxy " + proxy.getHost() + ":" + port + " of HTTPS_PROXY: " + GatewayLink.describe(e), e);
        }
    }

    private static void askProxy(Socket socket, HostPort to, @Nullable String user) throws IOException {
        String login = user == null
                ? ""
                : "Proxy-Authorization: Basic " + Encodings.base64(user.getBytes(StandardCharsets.UTF_8)) + "\r\n";
        String request = "CONNECT " + to + " HTTP/1.1\r\nHost: " + to + "\r\n" + login + "\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.length() < HEAD_BYTES_MAX && head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        String status = head.toString().lines().findFirst().orElse("");
        if (!status.matches("HTTP/1\\.. 2\\d\\d.*")) {
            throw new IOException("it responded with " + Display.line(status));
        }
    }

    private boolean usesProxy(HostPort to) {
        return proxy != null && exceptions.stream().noneMatch(exception -> matches(exception, to));
    }

    private static boolean matches(String exception, HostPort to) {
        String host = to.host().toLowerCase(Locale.ROOT);
        if (exception.contains("/")) {
            try {
                return to.isLiteral()
                        && new IpSubnetFilterRule(exception, IpFilterRuleType.ACCEPT).matches(to.resolve());
            } catch (IllegalArgumentException | UnknownHostException e) {
                return false; // as other programs do with what they do not understand
            }
        }
        String domain = exception.replaceFirst("^\\*?\\.", "");
        return exception.equals("*")
                || exception.equals(to.toString())
                || host.equals(domain)
                || (!domain.isEmpty() && host.endsWith("." + domain));
    }
}
