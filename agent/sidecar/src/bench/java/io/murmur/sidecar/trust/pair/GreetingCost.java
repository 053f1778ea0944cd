package io.murmur.sidecar.trust.pair;

import io.murmur.config.Config;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.host.store.EphemeralStore;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.authority.Authority;
import io.murmur.sidecar.trust.authority.Credential;
import io.murmur.sidecar.trust.authority.Delegation;
import io.murmur.sidecar.trust.authority.SwarmFile;
import io.murmur.sidecar.trust.security.OwnerKey;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogManager;

/**
 * Measures the CPU time of a greeting between strangers with an issuer's passports, as the JVM warms up. The channels
 * are real, and joined in memory. The control is a second datagram between the same agents.
 */
public final class GreetingCost {
    private static final Duration VALIDITY = Duration.ofDays(30);

    private GreetingCost() {}

    /** Pairs all agents, and prints the means of the first pair, of those up to the 10th, the 100th, and so on. */
    public static void main(String[] args) throws IOException {
        int agents = Integer.parseInt(args[0]);
        LogManager.getLogManager().reset(); // each agent would log its passport
        Wire wire = new Wire();
        List<Wire.End> ends = start(wire, agents);
        int pairs = 0;
        int printed = 0;
        long firstNanos = 0;
        long secondNanos = 0;
        for (int from = 1; from < agents; from++) {
            for (int to = 0; to < from; to++) {
                wire.pass(Wire.SECOND / 10); // stays below the rate limits
                firstNanos += cpuNanos(ends.get(from), ends.get(to));
                secondNanos += cpuNanos(ends.get(from), ends.get(to));
                if (++pairs >= 10 * printed || to == agents - 2) {
                    double divisor = 2e3 * (pairs - printed);
                    System.out.printf(
                            "greeting: pairs %d to %d: %.0f us at each agent; a datagram: %.1f us%n",
                            printed + 1, pairs, (firstNanos - secondNanos) / divisor, secondNanos / divisor);
                    printed = pairs;
                    firstNanos = 0;
                    secondNanos = 0;
                }
            }
        }
    }

    private static long cpuNanos(Wire.End from, Wire.End to) {
        to.received.clear();
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        if (!from.reaches(to)) {
            throw new IllegalStateException("a greeting failed: " + from.refusals + to.refusals);
        }
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    }

    private static List<Wire.End> start(Wire wire, int agents) throws IOException {
        InstantSource clock = InstantSource.system();
        OwnerKey authority = Wire.newKey();
        OwnerKey issuer = Wire.newKey();
        Delegation delegation =
                new Authority(authority, clock, Wire.RANDOM).delegate(issuer.publicKey(), "bench", VALIDITY, VALIDITY);
        Path folder = Files.createTempDirectory("greeting");
        Path key = folder.resolve("authority.pub");
        Path passport = folder.resolve("own.passport");
        SwarmFile.AUTHORITY.replace(key, authority.publicKey());
        Config config = TestSwarm.parse("""
                security: {envelopeMin: 3, admission: passport, authority: '%s', passport: '%s'}
                store: {dataDir: '%s'}
                """.formatted(key, passport, folder));
        List<Wire.End> ends = new ArrayList<>();
        for (int port = 1; port <= agents; port++) {
            Store store = new EphemeralStore(0);
            OwnerKey owner = store.owner();
            SwarmFile.CREDENTIAL.replace(
                    passport,
                    Credential.issue(issuer, delegation, owner.publicKey(), "a" + port, List.of(), clock.millis()));
            ends.add(wire.start(
                    port, 3, owner, new PassportAdmission(config.security(), store, null, new Troubles(), clock)));
        }
        for (Path path : List.of(key, passport, folder)) {
            Files.delete(path);
        }
        return ends;
    }
}
