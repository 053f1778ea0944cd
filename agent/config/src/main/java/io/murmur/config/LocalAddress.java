package io.murmur.config;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/** An address of one of this machine's interfaces, with the length of its subnet's prefix. */
public record LocalAddress(InetAddress address, int prefixBits, Lifetime lifetime) {
    /** IPv4 first, then the lasting addresses. Linux lists IPv6 by a hash, so their digits break ties. */
    public static final Comparator<LocalAddress> BEST_FIRST = Comparator.comparing(LocalAddress::lifetime)
            .thenComparing(each -> each.address instanceof Inet6Address ? digits(each.address) : "");

    private static final int TEMPORARY_FLAG = 0x01;
    private static final int DUPLICATE_OR_DEPRECATED_FLAGS = 0x08 | 0x20;

    /** A temporary address lasts for days (RFC 8981), and a deprecated one is about to go (RFC 4862). */
    public enum Lifetime {
        STABLE,
        TEMPORARY,
        DEPRECATED
    }

    /** Returns an interface's addresses, in the JDK's order. */
    public static List<LocalAddress> of(NetworkInterface link, List<String> ipv6Table) {
        return link.getInterfaceAddresses().stream()
                .map(each -> of(each.getAddress(), each.getNetworkPrefixLength(), ipv6Table))
                .toList();
    }

    static LocalAddress of(InetAddress address, int prefixBits, List<String> ipv6Table) {
        String start = digits(address) + " ";
        int flags = ipv6Table.stream()
                .filter(line -> line.startsWith(start))
                .mapToInt(line -> HexFormat.fromHexDigits(line.split(" +", -1)[4]))
                .findFirst()
                .orElse(0);
        Lifetime usable = (flags & TEMPORARY_FLAG) == 0 ? Lifetime.STABLE : Lifetime.TEMPORARY;
        return new LocalAddress(
                address, prefixBits, (flags & DUPLICATE_OR_DEPRECATED_FLAGS) == 0 ? usable : Lifetime.DEPRECATED);
    }

    /** Reads Linux's IPv6 addresses. Columns: address, index, prefix length, scope, flags, interface. */
    public static List<String> ipv6Table() {
        try {
            return Files.readAllLines(Path.of("/proc/net/if_inet6"));
        } catch (IOException e) {
            return List.of(); // elsewhere, all addresses count as stable
        }
    }

    private static String digits(InetAddress address) {
        return HexFormat.of().formatHex(address.getAddress());
    }
}
