package io.murmur.sidecar.host.node;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;

/** Derives an agent's name. */
final class AgentName {
    private AgentName() {}

    /** Returns the configured name, or else the host name, truncated to {@code bytesMax} bytes of UTF-8. */
    static String of(String configured, int bytesMax) {
        String name = configured;
        if (name.isEmpty()) {
            try {
                name = InetAddress.getLocalHost().getHostName();
            } catch (IOException e) {
                name = "agent";
            }
        }
        while (name.getBytes(StandardCharsets.UTF_8).length > bytesMax) {
            name = name.substring(0, name.offsetByCodePoints(name.length(), -1));
        }
        return name;
    }
}
