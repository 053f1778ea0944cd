package io.murmur.sidecar.bench;

import io.murmur.config.ConfigReader;
import io.murmur.config.ServiceConfig;
import io.murmur.config.ServiceSpec;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An agent and dnsmasq answer for the same names, in turns. dnsperf counts the answers, and dig checks what they say. */
final class DnsRace {
    private static final int TURNS = 5;
    private static final int TURN_SECONDS = 3;
    private static final int CHECKS = 2_000;

    private final Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "dns");

    /** The addresses of each service. */
    private final Map<String, Set<String>> wanted = new TreeMap<>();

    /** @param places of each service; there are as many services as an agent has room for */
    DnsRace(int places) throws IOException {
        for (int i = 0; i < ServiceConfig.SERVICES_MAX / places * places; i++) {
            wanted.computeIfAbsent("web-" + i / places, _ -> new TreeSet<>()).add("127.0.1." + (i + 1));
        }
    }

    void measure() throws Exception {
        List<String> questions =
                wanted.keySet().stream().map(name -> name + ".service.murmur A").toList();
        Files.write(
                folder.resolve("questions"), Collections.nCopies(CHECKS / wanted.size(), String.join("\n", questions)));
        int theirs = Ports.free(1).getFirst();
        try (Sidecar agent = agent();
                Program _ = dnsmasq(theirs)) {
            int ours = Objects.requireNonNull(agent.dns()).bound().getPort();
            try (Program load = dnsperf("warming", ours, 4 * TURN_SECONDS)) {
                check(ours);
                load.awaitEnd();
            }
            for (int turn = 0; turn < TURNS; turn++) {
                double ratio = rate("murmur-" + turn, ours) / rate("dnsmasq-" + turn, theirs);
                System.out.printf(Locale.ROOT, "dns: %.2f times the rate of dnsmasq%n", ratio);
            }
        }
    }

    private Sidecar agent() throws Exception {
        String yaml = "{agent: {bind: '127.0.0.1:0'}, api: {enabled: false}, dns: {bind: '127.0.0.1:0'}}";
        Keyring keyring = Keyring.of("bench", List.of(Keyring.generate(new SecureRandom())));
        Sidecar agent = Sidecar.start(ConfigReader.read("bench", yaml, Map.of()), keyring, "bench", List.of());
        for (Map.Entry<String, Set<String>> service : wanted.entrySet()) {
            for (String address : service.getValue()) {
                String body = "{port: 80, id: at-%s, address: %s}".formatted(address.replace('.', '-'), address);
                agent.services()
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
        wanted.forEach((name, addresses) -> addresses.forEach(
                address -> options.append(" --host-record=%s.service.murmur,%s".formatted(name, address))));
        return start("dnsmasq", "dnsmasq " + options);
    }

    private Program dnsperf(String name, int port, int seconds) throws IOException {
        return start(name, "dnsperf -a 127.0.0.1 -s 127.0.0.1 -p %d -d questions -l %d".formatted(port, seconds));
    }

    private Program start(String name, String command) throws IOException {
        return Program.start(name, folder, List.of(command.split(" ", -1)), Map.of());
    }

    private double rate(String name, int port) throws IOException, InterruptedException {
        try (Program load = dnsperf(name, port, TURN_SECONDS)) {
            load.awaitEnd();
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

    /** dig prints each question behind a semicolon, and then the records of its answer. */
    private void check(int port) throws IOException, InterruptedException {
        try (Program dig =
                start("dig", "dig -b 127.0.0.1 @127.0.0.1 -p " + port + " +noall +question +answer -f questions")) {
            dig.awaitEnd();
            long right =
                    Stream.of(dig.log().split(";", -1)).filter(this::isRight).count();
            System.out.printf(
                    "dns: %d of %d answers under load are right%n", right, CHECKS / wanted.size() * wanted.size());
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
                && records.equals(wanted.getOrDefault(service, Set.of()).stream()
                        .map(address -> service + ".service.murmur. 1 IN A " + address)
                        .toList());
    }
}
