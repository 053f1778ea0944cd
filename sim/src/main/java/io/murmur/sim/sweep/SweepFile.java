package io.murmur.sim.sweep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A JSON file with a sweep's finished runs and their estimates. The same sweep, or a larger one, resumes from it. Runs
 * of other sweeps are retained.
 */
public final class SweepFile {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    private static final String FINISHED = "finished";
    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final @Nullable Path file;
    private final Map<List<Object>, FinishedRun> runs = new LinkedHashMap<>();
    private Supplier<List<SweepPoint>> points = List::of;
    private long writtenNanos = System.nanoTime() - PAUSE_NANOS;

    private SweepFile(@Nullable Path file) {
        this.file = file;
    }

    /**
     * Opens a file, which need not exist. If {@code file} is null, runs are stored only in memory.
     *
     * @throws IllegalArgumentException if the file is not a sweep result
     */
    public static SweepFile open(@Nullable Path file) throws IOException {
        SweepFile opened = new SweepFile(file);
        if (file != null && Files.exists(file) && Files.size(file) > 0) {
            opened.read(file);
        }
        return opened;
    }

    private void read(Path from) throws IOException {
        JsonNode node;
        try {
            node = MAPPER.readTree(from.toFile());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("is not a sweep result", e);
        }
        if (!node.path(FINISHED).isArray()) {
            throw new IllegalArgumentException("is not a sweep result");
        }
        for (JsonNode run : node.path(FINISHED)) {
            Map<String, Double> figures = new LinkedHashMap<>();
            run.path("figures")
                    .properties()
                    .forEach(figure ->
                            figures.put(figure.getKey(), figure.getValue().asDouble()));
            put(new FinishedRun(run.path("subject").asText(), run.path("seed").asLong(), figures));
        }
    }

    private void put(FinishedRun run) {
        runs.put(List.of(run.subject(), run.seed()), run);
    }

    @Nullable
    FinishedRun find(String subject, long seed) {
        return runs.get(List.of(subject, seed));
    }

    /** Sets the source of the points whose estimates are written beside the runs. */
    public synchronized void summarise(Supplier<List<SweepPoint>> of) {
        points = of;
    }

    /** Adds a run. Rewrites the file at most once a second. */
    synchronized void add(FinishedRun run) {
        put(run);
        if (System.nanoTime() - writtenNanos > PAUSE_NANOS) {
            write();
        }
    }

    /** Replaces the file by a rename, so that readers never see a partial one. */
    public synchronized void write() {
        if (file == null) {
            return;
        }
        try {
            Path next = file.resolveSibling(file.getFileName() + ".new");
            MAPPER.writeValue(next.toFile(), document());
            Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + file + ": " + failure.getMessage(), failure);
        }
        writtenNanos = System.nanoTime();
    }

    private ObjectNode document() {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("version", Build.VERSION);
        ArrayNode all = node.putArray("points");
        for (SweepPoint point : points.get()) {
            ObjectNode each = all.addObject();
            each.set("values", MAPPER.valueToTree(point.values()));
            each.put("runs", point.runs().size());
            ObjectNode figures = each.putObject("figures");
            point.estimates().forEach((name, estimate) -> put(figures.putObject(name), estimate));
        }
        node.set(FINISHED, MAPPER.valueToTree(runs.values()));
        return node;
    }

    private static void put(ObjectNode figure, Estimate estimate) {
        figure.put("runs", estimate.runs());
        figure.put("mean", estimate.mean());
        figure.put("low", estimate.isBounded() ? estimate.low() : null);
        figure.put("high", estimate.isBounded() ? estimate.high() : null);
    }
}
