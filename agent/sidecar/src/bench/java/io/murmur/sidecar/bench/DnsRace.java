package io.murmur.sidecar.bench;

import io.murmur.config.ServiceConfig;
import io.murmur.config.ServiceSpec;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares an agent with dnsmasq on the same names, in alternating runs. dnsperf measures the throughput, and dig
 * verifies the responses.
 */
final class DnsRace {
    private static final int TURNS = 5;
    private static final int TURN_SECONDS = 3;
    private static final int CHECKS = 2_000;

    private final Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "dns");

    /** The addresses of each service. */
    private final Map<String, Set<String>> expected = new TreeMap<>();

    /** @param instances the instances per service; as many services are registered as fit into one agent */
    DnsRace(int instances) throws IOException {
        for (int i = 0; i < ServiceConfig.SERVICES_MAX / instances * instances; i++) {
            expected.computeIfAbsent("web-" + i / instances, _ -> new TreeSet<>())
                    .add("127.0.1." + (i + 1));
        }
    }

    void measure() throws Exception {
        List<String> questions = expected.keySet().stream()
                .map(name -> name + ".service.murmur A")
                .toList();
        Files.write(
                directory.resolve("questions"),
                Collections.nCopies(CHECKS / expected.size(), String.join("\n", questions)));
        int theirs = Ports.free();
        try (TestSwarm swarm = new TestSwarm();
                Program _ = dnsmasq(theirs)) {
            int ours = Objects.requireNonNull(agent(swarm).dns()).bound().getPort();
            try (Program load = dnsperf("warming", ours, 4 * TURN_SECONDS)) {
                check(ours);
                load.awaitExit();
            }
            for (int turn = 0; turn < TURNS; turn++) {
                double ratio = rate("murmur-" + turn, ours) / rate("dnsmasq-" + turn, theirs);
                System.out.printf(Locale.ROOT, "dns: %.2f times the rate of dnsmasq%n", ratio);
            }
        }
    }

    private Sidecar agent(TestSwarm swarm) throws Exception {
        Sidecar agent = swarm.start("{api: {enabled: false}, dns: {bind: '127.0.0.1:0'}}");
        for (Map.Entry<String, Set<String>> service : expected.entrySet()) {
            for (String address : service.getValue()) {
                String body = "{port: 80, id: at-%s, address: %s}".formatted(address.replace('.', '-'), address);
                agent.registrations()
                        .register(ServiceSpec.read(service.getKey(), body))
                        .join();
            }
        }
        return agent;
    }

    private Program dnsmasq(int port) throws IOException {
        StringBuilder options =
                new StringBuilder("--keep-in-foreground --conf-file=/dev/null --pid-file --log-facility=-"
                        + " --no-resolv --no-hosts --bind-interfaces --listen-address=127.0.0.1 --port=" + port);
        expected.forEach((name, addresses) -> addresses.forEach(
                address -> options.append(" --host-record=%s.service.murmur,%s".formatted(name, address))));
        return start("dnsmasq", "dnsmasq " + options);
    }

    private Program dnsperf(String name, int port, int seconds) throws IOException {
        return start(name, "dnsperf -a 127.0.0.1 -s 127.0.0.1 -p %d -d questions -l %d".formatted(port, seconds));
    }

    private Program start(String name, String command) throws IOException {
        return Program.start(name, directory, List.of(command.split(" ", -1)), Map.of());
    }

    private double rate(String name, int port) throws IOException, InterruptedException {
        try (Program load = dnsperf(name, port, TURN_SECONDS)) {
            load.awaitExit();
            String log = load.log();
            double rate = Double.parseDouble(field(log, "Queries per second:"));
            System.out.printf(
                    Locale.ROOT,
                    "dns: %s %.0f a second, lost %s, %s%n",
                    name,
                    rate,
                    field(log, "Queries lost:"),
                    field(log, "Response codes:"));
            return rate;
        }
    }

    private static String field(String log, String label) {
        return log.lines()
                .filter(line -> line.contains(label))
                .map(line -> line.replace(label, "").strip())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(log));
    }

    /** dig prints each question after a semicolon, followed by its answer records. */
    private void check(int port) throws IOException, InterruptedException {
        try (Program dig =
                start("dig", "dig -b 127.0.0.1 @127.0.0.1 -p " + port + " +noall +question +answer -f questions")) {
            dig.awaitExit();
            long right =
                    Stream.of(dig.log().split(";", -1)).filter(this::isRight).count();
            System.out.printf(
                    "dns: %d of %d answers under load are right%n", right, CHECKS / expected.size() * expected.size());
        }
    }

    private boolean isRight(String answer) {
        String service = answer.split("\\.", -1)[0];
        List<String> records = answer.lines()
                .skip(1)
                .map(line -> line.replaceAll("\\s+", " "))
                .sorted()
                .toList();
        return !records.isEmpty()
                && records.equals(expected.getOrDefault(service, Set.of()).stream()
                        .map(address -> service + ".service.murmur. 1 IN A " + address)
                        .toList());
    }
}
