package io.murmur.sidecar.host.node;

import io.murmur.protocol.roster.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** Derives an agent's name. */
public final class AgentName {
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private AgentName() {}

    /** Returns the configured name, or else the host name, truncated to {@code bytesMax} bytes of UTF-8. */
    static String of(String configured, int bytesMax) {
        String name = configured.isEmpty() ? hostName() : configured;
        while (name.getBytes(StandardCharsets.UTF_8).length > bytesMax) {
            name = name.substring(0, name.offsetByCodePoints(name.length(), -1));
        }
        return name;
    }

    /** Returns the host name with the start of an agent's id, for one of several agents on a machine. */
    public static String unique(long id) {
        String suffix = "-" + HexFormat.of().toHexDigits(id).substring(0, 8);
        return of("", Member.NAME_BYTES_MAX - suffix.length()) + suffix;
    }

    /** Asks Linux first, because the JDK resolves the name, which stalls and fails where no DNS server knows it. */
    private static String hostName() {
        try {
            String name =
                    Files.isReadable(HOST_NAME) ? Files.readString(HOST_NAME).strip() : "";
            return name.isEmpty() ? InetAddress.getLocalHost().getHostName() : name;
        } catch (IOException e) {
            return "agent";
        }
    }
}
