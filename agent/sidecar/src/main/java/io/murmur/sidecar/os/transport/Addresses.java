package io.murmur.sidecar.os.transport;

import io.murmur.protocol.roster.Address;
import io.netty.util.NetUtil;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteOrder;

/** Converts between the kernel's addresses and the JDK's. */
public final class Addresses {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final long MAPPED = 0xFFFFL << 32;
    private static final int IPV4_BYTES = 4;

    private Addresses() {}

    /** Converts a resolved socket address to the kernel's form. */
    public static Address of(InetSocketAddress socket) {
        byte[] bytes = socket.getAddress().getAddress();
        if (bytes.length == IPV4_BYTES) {
            long low = 0;
            for (byte b : bytes) {
                low = low << 8 | (b & 0xFF);
            }
            return new Address(0, MAPPED | low, socket.getPort());
        }
        return new Address((long) LONGS.get(bytes, 0), (long) LONGS.get(bytes, 8), socket.getPort());
    }

    /** Converts an address to the JDK's form. */
    public static InetSocketAddress socket(Address address) {
        byte[] bytes = new byte[16];
        LONGS.set(bytes, 0, address.high());
        LONGS.set(bytes, 8, address.low());
        try {
            // the JDK converts an IPv4-mapped address to IPv4
            return new InetSocketAddress(InetAddress.getByAddress(bytes), address.port());
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("16 bytes are always a valid address", impossible);
        }
    }

    /**
     * Returns whether an address is meaningful only with a zone index (RFC 4007, section 6), and so cannot be
     * advertised.
     */
    public static boolean needsZone(InetAddress address) {
        return address instanceof Inet6Address && address.isLinkLocalAddress();
    }

    /** Returns whether this is the JDK's form of a relayed address, to which no socket can send. */
    public static boolean isRelayed(InetSocketAddress socket) {
        return socket.getAddress() instanceof Inet6Address && of(socket).isRelayed();
    }

    /** Formats an address as {@code host:port}, with an IPv6 host in brackets. A relayed one is {@code host:port/slot}. */
    public static String text(Address address) {
        return text(socket(address.relay())) + (address.isRelayed() ? "/" + address.port() : "");
    }

    /** Formats a resolved socket address likewise. */
    public static String text(InetSocketAddress socket) {
        InetAddress host = socket.getAddress();
        // Netty abbreviates IPv6 (RFC 5952), but drops the zone.
        String text = host instanceof Inet6Address && !needsZone(host)
                ? NetUtil.toAddressString(host)
                : host.getHostAddress();
        return (text.indexOf(':') < 0 ? text : "[" + text + "]") + ":" + socket.getPort();
    }
}
