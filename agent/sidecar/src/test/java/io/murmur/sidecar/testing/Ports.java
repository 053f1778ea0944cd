package io.murmur.sidecar.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Finds free loopback ports for programs that cannot pick and report one themselves. They are below the ephemeral
 * range, so that no other test's socket gets one before the program starts, or while it restarts.
 */
public final class Ports {
    private static final int FIRST = 10_000;
    private static final int COUNT = 20_000;

    /** Starts at random, because several JVMs run tests at once. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** Returns {@code count} distinct ports that are currently free for TCP and UDP. */
    public static List<Integer> free(int count) {
        return Stream.generate(() -> FIRST + NEXT.getAndIncrement() % COUNT)
                .filter(Ports::isFree)
                .limit(count)
                .toList();
    }

    private static boolean isFree(int port) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var _ = new ServerSocket(port, 1, loopback);
                var _ = new DatagramSocket(port, loopback)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
