package io.murmur.sim.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A JSON file with a sweep's finished runs and their estimates. The same sweep, or a larger one, resumes from it. Runs
 * of other sweeps are retained. Its bytes do not depend on the order in which runs finished.
 */
public final class SweepFile {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String FINISHED = "finished";
    private static final String CHECKSUM = "checksum";

    private final @Nullable Path file;
    private final NavigableMap<RunId, FinishedRun> runs =
            new TreeMap<>(Comparator.comparing(RunId::subject).thenComparingLong(RunId::seed));
    private @Nullable SweepResult stored;

    private record RunId(String subject, long seed) {}

    private SweepFile(@Nullable Path file) {
        this.file = file;
    }

    /**
     * Opens a file, which need not exist. If {@code file} is null, nothing is stored.
     *
     * @throws IllegalArgumentException if the file is not a sweep result, or is damaged
     */
    public static SweepFile open(@Nullable Path file) throws IOException {
        SweepFile opened = new SweepFile(file);
        if (file != null && Files.exists(file) && Files.size(file) > 0) {
            opened.load(file);
        }
        return opened;
    }

    /**
     * Reads the result that was last written to a file.
     *
     * @throws IllegalArgumentException if the file has none, or is damaged
     */
    static SweepResult read(Path file) throws IOException {
        SweepFile opened = new SweepFile(file);
        opened.load(file);
        if (opened.stored == null) {
            throw new IllegalArgumentException("is from a release of Murmur whose sweeps have no parts");
        }
        return opened.stored;
    }

    private void load(Path from) throws IOException {
        JsonNode node;
        try {
            node = MAPPER.readTree(Files.readAllBytes(from));
        } catch (JsonProcessingException | CharConversionException e) {
            throw new IllegalArgumentException("is truncated, damaged, or not a sweep result", e);
        }
        if (!(node instanceof ObjectNode document) || !node.path(FINISHED).isArray()) {
            throw new IllegalArgumentException(node.isMissingNode() ? "is empty" : "is not a sweep result");
        }
        // Release 0.2 wrote neither field.
        boolean hasChecksum = node.has(CHECKSUM) || node.has("build");
        if (hasChecksum && !node.path(CHECKSUM).asText().equals(checksum(document.without(CHECKSUM)))) {
            throw new IllegalArgumentException("is damaged: its checksum is wrong");
        }
        for (JsonNode run : node.path(FINISHED)) {
            Map<String, Double> figures = new LinkedHashMap<>();
            run.path("figures").forEachEntry((name, value) -> figures.put(name, value.asDouble()));
            put(new FinishedRun(run.path("subject").asText(), run.path("seed").asLong(), figures));
        }
        stored = hasChecksum ? result(node) : null;
    }

    private SweepResult result(JsonNode node) {
        long seed = node.path("seed").asLong();
        int count = node.path("runs").asInt();
        List<SweepPoint> points = new ArrayList<>();
        for (JsonNode point : node.path("points")) {
            Map<String, String> values = new LinkedHashMap<>();
            point.path("values").forEachEntry((name, value) -> values.put(name, value.asText()));
            String subject = point.path("subject").asText();
            List<FinishedRun> finished = LongStream.range(0, count)
                    .mapToObj(offset -> new RunId(subject, seed + offset))
                    .filter(runs::containsKey)
                    .map(runs::get)
                    .toList();
            points.add(new SweepPoint(values, subject, finished));
        }
        Part part = Part.parse(node.path("part").asText(), 1);
        return new SweepResult(node.path("version").asText(), node.path("build").asText(), seed, count, part, points);
    }

    private void put(FinishedRun run) {
        runs.put(new RunId(run.subject(), run.seed()), run);
    }

    synchronized @Nullable FinishedRun find(String subject, long seed) {
        return runs.get(new RunId(subject, seed));
    }

    /** Adds the runs of a result, and replaces the file by a rename, so that readers never see a partial one. */
    public synchronized void write(SweepResult result) {
        if (file == null) {
            return;
        }
        result.points().forEach(point -> point.runs().forEach(this::put));
        try {
            DurableFiles.replace(file, MAPPER.writeValueAsBytes(document(result)), Readers.ALL);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    private ObjectNode document(SweepResult result) {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("version", result.version());
        node.put("build", result.build());
        node.put("seed", result.seed());
        node.put("runs", result.runs());
        node.put("part", result.part().toString());
        ArrayNode all = node.putArray("points");
        for (SweepPoint point : result.points()) {
            ObjectNode each = all.addObject();
            each.set("values", MAPPER.valueToTree(point.values()));
            each.put("subject", point.subject());
            each.put("runs", point.runs().size());
            ObjectNode figures = each.putObject("figures");
            point.estimates().forEach((name, estimate) -> put(figures.putObject(name), estimate));
        }
        node.set(FINISHED, MAPPER.valueToTree(runs.values()));
        return node.put(CHECKSUM, checksum(node));
    }

    private static void put(ObjectNode figure, Estimate estimate) {
        figure.put("runs", estimate.runs());
        figure.put("mean", estimate.mean());
        figure.put("low", estimate.isBounded() ? estimate.low() : null);
        figure.put("high", estimate.isBounded() ? estimate.high() : null);
    }

    /** Covers the document without its layout, so that a change of line endings is harmless. */
    private static String checksum(JsonNode document) {
        CRC32C sum = new CRC32C();
        sum.update(document.toString().getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
