package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs OpenTelemetry Weaver behind the Collector, to check the signals against the registry. */
final class Weaver implements AutoCloseable {
    /**
     * The environment variable with the {@code model} directory of the semantic conventions that the registry depends
     * on.
     */
    private static final String CONVENTIONS = "SEMANTIC_CONVENTIONS";

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern AGENT =
            Pattern.compile("\"name\":\"murmur\\.agent\\.id\",\"value\":\"([0-9a-f]{16})\"");

    private final Program program;
    private final Path findings;
    private final List<Integer> ports;

    private Weaver(Program program, Path findings, List<Integer> ports) {
        this.program = program;
        this.findings = findings;
        this.ports = ports;
    }

    /** Returns whether Weaver and the conventions are available. */
    static boolean installed() {
        return Program.installed("weaver") && System.getenv(CONVENTIONS) != null;
    }

    /** Returns the message for a skipped test. */
    static String missing() {
        return "skipped: there is no 'weaver' on the PATH, or " + CONVENTIONS
                + " names no directory 'model' of semantic" + " conventions";
    }

    /** Starts Weaver and waits until it is listening. */
    static Weaver start(Path directory) throws Exception {
        List<Integer> ports = Ports.free(2);
        Path output = directory.resolve("findings");
        List<String> command = List.of(
                Program.onThePath("weaver"),
                "--config=" + ROOT.resolve(".weaver.toml"),
                "registry",
                "live-check",
                "--v2",
                "--registry=" + registry(directory),
                "--format=jsonl",
                "--output=" + output,
                "--otlp-grpc-address=127.0.0.1",
                "--otlp-grpc-port=" + ports.get(0),
                "--admin-port=" + ports.get(1),
                "--inactivity-timeout=600");
        Weaver weaver = new Weaver(Program.start("weaver", directory, command, Map.of()), output, ports);
        weaver.program.awaitOk(weaver.admin("/health"));
        return weaver;
    }

    /** Copies the registry, pointing its dependency at the local conventions. */
    private static Path registry(Path directory) throws IOException {
        Path copy = Files.createDirectory(directory.resolve("registry"));
        try (Stream<Path> files = Files.list(ROOT.resolve("telemetry-schema/registry"))) {
            for (Path file : files.toList()) {
                String text = Files.readString(file);
                String local = text.replaceAll("registry_path: .*", "registry_path: " + System.getenv(CONVENTIONS));
                Files.writeString(copy.resolve(file.getFileName()), local);
            }
        }
        return copy;
    }

    private URI admin(String path) {
        return URI.create("http://127.0.0.1:" + ports.get(1) + path);
    }

    /** Returns a Collector configuration that also forwards every signal to Weaver. */
    String onwards(String traces) {
        return """
                exporters: {otlp_grpc/weaver: {endpoint: "127.0.0.1:%d", tls: {insecure: true}, compression: none}}
                service:
                  pipelines:
                    traces: {exporters: [span_metrics, %s, otlp_grpc/weaver]}
                    metrics: {exporters: [prometheus, otlp_grpc/weaver]}
                    logs: {exporters: [debug, otlp_grpc/weaver]}
                """.formatted(ports.get(0), traces);
    }

    /** Stops Weaver, and fails if it found a violation. */
    void stop() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(admin("/stop"))
                .POST(BodyPublishers.noBody())
                .build();
        HttpClient.newHttpClient().send(request, BodyHandlers.discarding());
        int ended = program.awaitExit();
        try (Stream<String> samples = Files.lines(report())) {
            String violation = "\"level\":\"violation\"";
            assertEquals(
                    List.of(),
                    samples.filter(sample -> sample.contains(violation))
                            .limit(10)
                            .toList());
        }
        assertEquals(0, ended, program.log());
    }

    /** Returns the ids of the agents whose signals arrived. */
    Set<String> agents() throws IOException {
        Set<String> ids = new TreeSet<>();
        try (Stream<String> samples = Files.lines(report())) {
            samples.forEach(sample -> {
                Matcher matcher = AGENT.matcher(sample);
                while (matcher.find()) {
                    ids.add(matcher.group(1));
                }
            });
        }
        return ids;
    }

    /** Returns the report, which has one sample per line and is too large to load. */
    private Path report() throws IOException {
        try (Stream<Path> files = Files.list(findings)) {
            return files.findFirst().orElseThrow();
        }
    }

    @Override
    public void close() {
        program.close();
    }
}
