package io.murmur.sidecar.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.Program;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A real Prometheus with the shipped configuration and rules. */
public final class Prometheus implements AutoCloseable {
    private static final Path CONFIGURATION = Path.of("../telemetry/collector/prometheus.yaml");
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Program program;
    private final String address;

    /** One series of a query result. */
    public record Sample(JsonNode labels, double value) {
        public String label(String name) {
            return labels.path(name).asText();
        }
    }

    private Prometheus(Program program, String address) {
        this.program = program;
        this.address = address;
    }

    /**
     * Starts Prometheus and waits until it is ready.
     *
     * @param target the port to scrape
     */
    static Prometheus start(Path directory, int target) throws Exception {
        return start(directory, configuration(target));
    }

    /**
     * Starts Prometheus and waits until it is ready.
     *
     * @param more additional command-line options
     */
    public static Prometheus start(Path directory, JsonNode configuration, String... more) throws Exception {
        Path file = directory.resolve("prometheus.yaml");
        YAML.writeValue(file.toFile(), configuration);
        String listenAddress = "127.0.0.1:" + Ports.free();
        List<String> command = new ArrayList<>(List.of(
                Program.onThePath("prometheus"),
                "--config.file=" + file,
                "--storage.tsdb.path=" + directory.resolve("series"),
                "--web.listen-address=" + listenAddress,
                "--enable-feature=exemplar-storage",
                "--log.level=warn"));
        command.addAll(List.of(more));
        Program program = Program.start("prometheus", directory, command, Map.of());
        Prometheus prometheus = new Prometheus(program, "http://" + listenAddress);
        program.awaitOk(URI.create(prometheus.address + "/-/ready"));
        return prometheus;
    }

    /** Returns the shipped configuration, with an absolute path to the rules. */
    public static ObjectNode configuration() throws IOException {
        ObjectNode shipped = (ObjectNode) YAML.readTree(CONFIGURATION.toFile());
        Path rules = Objects.requireNonNull(CONFIGURATION.toAbsolutePath().getParent())
                .resolve(shipped.at("/rule_files/0").asText())
                .normalize();
        shipped.withArray("/rule_files").removeAll().add(rules.toString());
        return shipped;
    }

    /** Returns the shipped configuration with short intervals and a single target. */
    private static JsonNode configuration(int target) throws Exception {
        ObjectNode shipped = configuration();
        ObjectNode global = shipped.withObject("/global");
        // the interval is also the timeout, and a busy machine needs half a second for all metrics of five agents
        global.put("scrape_interval", "3s").put("evaluation_interval", "3s");
        setTargets(shipped, "swarm", List.of(target));
        ArrayNode scraped = shipped.withArray("/scrape_configs");
        while (scraped.size() > 1) {
            scraped.remove(1); // keep only the job "swarm"
        }
        return shipped;
    }

    /** Replaces a job's targets with these loopback ports. */
    public static void setTargets(ObjectNode configuration, String name, List<Integer> ports) {
        for (JsonNode job : configuration.withArray("/scrape_configs")) {
            if (job.get("job_name").asText().equals(name)) {
                ((ObjectNode) job).remove("file_sd_configs");
                ArrayNode targets = ((ObjectNode) job)
                        .putArray("static_configs")
                        .addObject()
                        .putArray("targets");
                ports.forEach(port -> targets.add("127.0.0.1:" + port));
            }
        }
    }

    /** Runs an instant query, omitting NaN results. */
    public List<Sample> query(String expression) throws Exception {
        JsonNode data = get("/api/v1/query?query=" + encoded(expression));
        List<Sample> samples = new ArrayList<>();
        for (JsonNode series : data.get("result")) {
            double value = series.at("/value/1").asDouble(Double.NaN);
            if (!Double.isNaN(value)) {
                samples.add(new Sample(series.get("metric"), value));
            }
        }
        return samples;
    }

    /** Returns the {@code data} field of an API response. */
    public JsonNode get(String path) throws Exception {
        JsonNode response = JSON.readTree(PlainHttp.get(URI.create(address + path), "application/json"));
        if (!response.path("status").asText().equals("success")) {
            throw new AssertionError(path + ": " + response);
        }
        return response.get("data");
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Returns the base URL, such as {@code http://127.0.0.1:9090}. */
    public String address() {
        return address;
    }

    /** Returns the process, for its {@code await} methods. */
    public Program program() {
        return program;
    }

    @Override
    public void close() {
        program.close();
    }
}
