package io.murmur.protocol.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Finds free loopback ports for programs that cannot pick and report one themselves. They are below the ephemeral
 * range, so that no other test's socket gets one before the program starts, or while it restarts.
 */
public final class Ports {
    private static final int FIRST = 10_000;
    private static final int BLOCKS = 200;
    private static final int BLOCK_PORTS = 100;

    /** Agents that start on the data of a release send to their former peers in this block. */
    private static final int RELEASED_BLOCK = 17_900;

    /** Several JVMs run tests at once. Each claims a block by listening on its first port until it exits. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    private static int offset = BLOCK_PORTS;

    private Ports() {}

    /** Returns a port that is free for TCP and UDP, and that no other running test has been given. */
    public static synchronized int free() {
        while (true) {
            if (offset == BLOCK_PORTS) {
                CLAIMS.add(claim());
                offset = 1;
            }
            int port = CLAIMS.getLast().getLocalPort() + offset++;
            if (isFree(port)) {
                return port;
            }
        }
    }

    public static List<Integer> free(int count) {
        return Stream.generate(() -> free()).limit(count).toList();
    }

    private static ServerSocket claim() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            int port = FIRST + ((start + i) % BLOCKS) * BLOCK_PORTS;
            if (port == RELEASED_BLOCK) {
                continue;
            }
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException _) {
                // the block is taken
            }
        }
        throw new IllegalStateException("every block of test ports is taken");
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
