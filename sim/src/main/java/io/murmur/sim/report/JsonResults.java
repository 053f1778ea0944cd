package io.murmur.sim.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Incident;
import io.murmur.sim.run.Reach;
import io.murmur.sim.run.Result;
import io.murmur.sim.scenario.Scenario;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes results as JSON: an object for one run, or an object with a {@code runs} array and summary statistics. */
public final class JsonResults {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enumNamingStrategy(name -> name.toLowerCase(Locale.ROOT)) // Jackson's own follows the user's locale
            .build();
    private static final String SEED = "seed";
    private static final String RUN_HASH = "runHash";
    private static final String RUNS = "runs";
    private static final String GIVEN = "given";

    private JsonResults() {}

    /**
     * Writes results to a file.
     *
     * @param request if it specifies more runs than there are results, the output is marked as interrupted
     * @throws IOException if the file cannot be written
     */
    public static void write(List<Result> results, RunRequest request, Path file) throws IOException {
        ObjectNode node = request.runs() == 1 ? object(results.getFirst()) : distribution(results);
        if (results.size() < request.runs()) {
            node.put("interruptedAfterRuns", results.size());
        }
        node.put("version", Build.VERSION);
        node.set(GIVEN, MAPPER.valueToTree(request.given()));
        node.put("scenarioText", request.text());
        node.set("settings", SettingsTree.of(request.scenario()));
        node.set("agentSettings", SettingsTree.of(request.scenario().settings()));
        node.set("treeSettings", SettingsTree.of(request.scenario().hierarchy()));
        MAPPER.writeValue(file.toFile(), node);
    }

    /** Writes the results of the abstract model: the rounds of each run, in seed order. */
    public static void write(Scenario scenario, int contacts, long seed, long[] rounds, Path file) throws IOException {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("model", "rumor");
        node.put("version", Build.VERSION);
        node.put("agents", scenario.agents());
        node.put("fanout", contacts);
        node.put("loss", scenario.network().loss());
        node.put(SEED, seed);
        Distribution all = Distribution.of(rounds);
        node.put("roundsMean", all.mean());
        node.put("roundsP99", all.p99());
        node.put("roundsMax", all.max());
        node.set("rounds", MAPPER.valueToTree(rounds));
        MAPPER.writeValue(file.toFile(), node);
    }

    /**
     * The inputs needed to repeat a run.
     *
     * @param given the options as given on the command line
     * @param agents the value of {@code --agents}, or null
     */
    public record Origin(
            Map<String, String> given, @Nullable Integer agents, long seed, String runHash) {}

    /**
     * Reads the inputs of a run from a file written by {@link #write}.
     *
     * @param seed selects one of several runs; null for the first
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if the file is not a result or has no run with that seed
     */
    public static Origin origin(Path file, @Nullable Long seed) throws IOException {
        JsonNode node = MAPPER.readTree(file.toFile());
        JsonNode runs =
                node.has(RUNS) ? node.get(RUNS) : MAPPER.createArrayNode().add(node);
        for (JsonNode run : runs) {
            if (!run.has(SEED) || !run.has(RUN_HASH) || !node.has(GIVEN)) {
                throw new IllegalArgumentException("seed, runHash or given is missing");
            }
            if (seed == null || seed == run.get(SEED).asLong()) {
                Map<String, String> given = new LinkedHashMap<>();
                node.get(GIVEN)
                        .properties()
                        .forEach(option ->
                                given.put(option.getKey(), option.getValue().asText()));
                String agents = given.get("agents");
                return new Origin(
                        given,
                        agents == null ? null : Integer.valueOf(agents),
                        run.get(SEED).asLong(),
                        run.get(RUN_HASH).asText());
            }
        }
        throw new IllegalArgumentException("no run with seed " + seed);
    }

    private static ObjectNode distribution(List<Result> results) {
        Distribution rounds = Distribution.ofRounds(results);
        ObjectNode node = MAPPER.createObjectNode();
        node.put("runsThatReachedAll", rounds == null ? 0 : rounds.runs());
        node.put("roundsMean", rounds == null ? null : rounds.mean());
        node.put("roundsP99", rounds == null ? null : rounds.p99());
        node.put("roundsMax", rounds == null ? null : rounds.max());
        ArrayNode runs = node.putArray(RUNS);
        results.forEach(result -> runs.add(object(result)));
        return node;
    }

    /** Binds a result, and then replaces the fields that need a conversion. They keep their positions. */
    static ObjectNode object(Result result) {
        ObjectNode node = MAPPER.valueToTree(result);
        putTimes(result.nanos(), node.putObject("millis"));
        putUpdates(result, node.putObject("updates"));
        node.put(RUN_HASH, hash(result.runHash()));
        ArrayNode faults = node.putArray("faults");
        result.aftermath().incidents().forEach(incident -> put(incident, faults.addObject()));
        if (result.program() != null) {
            ProgramTable.put(
                    result.program(), node.withObjectProperty("program").putObject("figures"));
        }
        return node;
    }

    private static void putUpdates(Result result, ObjectNode updates) {
        updates.put("count", result.updates().count());
        updates.put("held", result.updates().held());
        updates.put("p50", known(result.updates().p50()));
        updates.put("p99", known(result.updates().p99()));
        updates.put("max", known(result.updates().max()));
        boolean isTimed = result.timing() != TimingKind.LOCKSTEP;
        updates.put("p50Millis", isTimed ? millis(result.updates().p50Nanos()) : null);
        updates.put("p99Millis", isTimed ? millis(result.updates().p99Nanos()) : null);
        updates.put("maxMillis", isTimed ? millis(result.updates().maxNanos()) : null);
    }

    private static void putTimes(Reach times, ObjectNode node) {
        node.put("p50", millis(times.p50()));
        node.put("p99", millis(times.p99()));
        node.put("p9999", millis(times.p9999()));
        node.put("p100", millis(times.p100()));
    }

    private static @Nullable Double millis(long nanos) {
        return nanos < 0 ? null : nanos / 1e6;
    }

    private static void put(Incident incident, ObjectNode node) {
        node.put("what", FaultDescriptions.what(incident));
        node.put("from", incident.fault().from());
        node.put("to", incident.fault().to());
        node.put("agents", incident.agents());
        node.put("recoveredRounds", known(incident.recoveredRounds()));
    }

    /** Returns null for an event that never happened. */
    private static @Nullable Long known(long rounds) {
        return rounds < 0 ? null : rounds;
    }

    /** Returns a run hash as sixteen hexadecimal digits. */
    static String hash(long runHash) {
        return HexFormat.of().toHexDigits(runHash);
    }
}
