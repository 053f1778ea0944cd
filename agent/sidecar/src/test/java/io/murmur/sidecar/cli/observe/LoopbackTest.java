package io.murmur.sidecar.cli.observe;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoopbackTest {
    private static final int LAST_EPHEMERAL_PORT = 60_999;

    @Test
    void portsAreDistinctAndAboveThoseThatLinuxAssigns() throws IOException {
        Set<Integer> ports = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            int port = Loopback.freePort();
            assertTrue(port > LAST_EPHEMERAL_PORT && ports.add(port), "port " + port);
        }
    }
}
