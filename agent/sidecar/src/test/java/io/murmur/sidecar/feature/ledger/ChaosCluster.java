package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Five {@link ChaosHost}s on one bridge. Closing it removes whatever {@link #start} has created, even after a failure. */
final class ChaosCluster implements AutoCloseable {
    private static final Path FAKETIME =
            Path.of(System.getProperty("faketime", "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"));

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    /** Starts the agents, and returns their hosts in a mutable list. Skips the test if the machine cannot run them. */
    List<ChaosHost> start(Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "skipped: namespaces need root");
        assumeTrue(Files.exists(FAKETIME), "skipped: there is no " + FAKETIME + "; -Dfaketime names libfaketime");
        List.of("ip", "nft").forEach(Program::onThePath);
        ChaosHost.ip("netns add " + ChaosHost.HUB);
        resources.push(() -> ChaosHost.ip("netns delete " + ChaosHost.HUB));
        ChaosHost.ip("-n " + ChaosHost.HUB + " link add name hub up type bridge");
        String key = Keyring.generate(new SecureRandom());
        List<ChaosHost> hosts = new ArrayList<>();
        for (String name : ChaosHost.NAMES) {
            ChaosHost host = new ChaosHost(folder, name, key, FAKETIME);
            resources.push(host);
            hosts.add(host);
            host.build();
            host.start();
        }
        return hosts;
    }

    @Override
    public void close() {
        assertAll(resources.stream().map(resource -> resource::close));
    }
}
