package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Asks Linux which user owns a TCP socket of this network namespace. A socket that its process has closed has no inode,
 * and no owner, although the kernel may report root.
 */
public final class SocketOwner {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_DGRAM_CLOEXEC = 0x80002;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int MSG_DONTWAIT = 0x40;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short NLM_F_REQUEST = 1;
    private static final byte IPPROTO_TCP = 6;

    /** The sizes of {@code inet_diag_req_v2} and {@code inet_diag_msg}, with their netlink headers. */
    private static final int REQUEST_BYTES = 72;

    private static final int RESPONSE_BYTES = 88;

    private SocketOwner() {}

    /** Returns the user id of the open socket at {@code from} that is connected to {@code to}. */
    public static OptionalInt of(InetSocketAddress from, InetSocketAddress to) {
        OptionalInt owner = query(from, to);
        // Sandboxes such as gVisor have only the tables, whose cost grows with the number of sockets.
        return owner.isPresent() ? owner : scan(from, to);
    }

    /** Looks up one socket, as sock_diag(7) describes. */
    static OptionalInt query(InetSocketAddress from, InetSocketAddress to) {
        int socket = Libc.call("socket", AF_NETLINK, SOCK_DGRAM_CLOEXEC, NETLINK_SOCK_DIAG)
                .asInt();
        if (socket < 0) {
            return OptionalInt.empty();
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(request(from, to), RESPONSE_BYTES));
            var _ = Libc.call("send", socket, buffer.address(), REQUEST_BYTES, 0);
            int length = Libc.call("recv", socket, buffer.address(), RESPONSE_BYTES, MSG_DONTWAIT)
                    .asInt();
            ByteBuffer response = ByteBuffer.wrap(buffer.toArray(JAVA_BYTE));
            // Without such a connection, the kernel describes a listener at that port, which has no remote port.
            boolean connected = response.getShort(22) == (short) to.getPort();
            response.order(ByteOrder.nativeOrder());
            boolean found = length == RESPONSE_BYTES && response.getShort(4) == SOCK_DIAG_BY_FAMILY && connected;
            int user = response.getInt(80);
            int inode = response.getInt(84);
            return found && inode != 0 ? OptionalInt.of(user) : OptionalInt.empty();
        } finally {
            var _ = Libc.call("close", socket);
        }
    }

    private static byte[] request(InetSocketAddress from, InetSocketAddress to) {
        byte[] source = from.getAddress().getAddress();
        ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.putInt(REQUEST_BYTES)
                .putShort(SOCK_DIAG_BY_FAMILY)
                .putShort(NLM_F_REQUEST)
                .putLong(0);
        request.put((byte) (source.length == 4 ? AF_INET : AF_INET6))
                .put(IPPROTO_TCP)
                .putShort((short) 0);
        request.putInt(-1).order(ByteOrder.BIG_ENDIAN); // in any state
        request.putShort((short) from.getPort()).putShort((short) to.getPort());
        request.put(Arrays.copyOf(source, 16)).put(Arrays.copyOf(to.getAddress().getAddress(), 16));
        return request.putInt(0).putLong(-1).array(); // on any interface, with any cookie
    }

    /** Searches the tables in {@code /proc/net}. An IPv6 socket may be connected to an IPv4 address. */
    static OptionalInt scan(InetSocketAddress from, InetSocketAddress to) {
        if (from.getAddress().getAddress().length != 4) {
            return scan("tcp6", text(from), text(to));
        }
        OptionalInt owner = scan("tcp", text(from), text(to));
        String mapped = words(HexFormat.of().parseHex("00000000000000000000ffff"));
        return owner.isPresent() ? owner : scan("tcp6", mapped + text(from), mapped + text(to));
    }

    private static OptionalInt scan(String table, String from, String to) {
        String ends = " " + from + " " + to + " ";
        try (Stream<String> lines = Files.lines(Path.of("/proc/net", table))) {
            return lines.filter(line -> line.contains(ends))
                    .map(line -> line.strip().split(" +", -1))
                    .filter(fields -> !fields[9].equals("0")) // the inode
                    .mapToInt(fields -> Integer.parseUnsignedInt(fields[7]))
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return OptionalInt.empty();
        }
    }

    private static String text(InetSocketAddress end) {
        return words(end.getAddress().getAddress()) + ":"
                + HexFormat.of().withUpperCase().toHexDigits((short) end.getPort());
    }

    private static String words(byte[] address) {
        StringBuilder text = new StringBuilder();
        for (ByteBuffer rest = ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()); rest.hasRemaining(); ) {
            text.append(HexFormat.of().withUpperCase().toHexDigits(rest.getInt()));
        }
        return text.toString();
    }
}
