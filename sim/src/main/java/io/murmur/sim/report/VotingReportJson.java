package io.murmur.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.RunResult;
import io.murmur.sim.decide.VotingResult;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON report of {@code murmur sim decide}, in either mode.
 *
 * @param results at least one, all of the same mode
 * @param scenario the scenario's name or file; null if there is none
 */
public record VotingReportJson(
        List<? extends RunResult> results, @Nullable String scenario) {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    /** Writes the object of a single run, or an object that lists all runs. */
    public void write(Path file) throws IOException {
        List<ObjectNode> runs = results.stream().map(this::run).toList();
        ObjectNode node = runs.size() == 1 ? runs.getFirst() : summary(runs);
        node.put("mode", results.getFirst() instanceof VotingResult ? "agreement" : "decisions");
        node.put("signatures", "ideal").put("version", Build.VERSION);
        MAPPER.writeValue(file.toFile(), node);
    }

    private static ObjectNode summary(List<ObjectNode> runs) {
        long decided =
                runs.stream().filter(run -> run.path("decided").asBoolean()).count();
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", decided == runs.size()).put("runsThatDecided", decided);
        return node.set("runs", MAPPER.createArrayNode().addAll(runs));
    }

    private ObjectNode run(RunResult result) {
        ObjectNode node = switch (result) {
            case VotingResult agreement -> agreementFields(agreement);
            case DecisionsResult decisions -> decisionsFields(decisions);
        };
        node.put("rounds", result.rounds()).put("swarmSeconds", result.seconds());
        node.put("datagramsPerAgent", result.datagrams()).put("wallSeconds", result.wallSeconds());
        node.putPOJO("violations", result.violations());
        if (scenario != null) {
            List<String> breaks = result instanceof VotingResult run ? VotingReport.breaks(run.plan()) : List.of();
            node.put("scenario", scenario).putPOJO("breaks", breaks);
        }
        return node;
    }

    private static ObjectNode agreementFields(VotingResult result) {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", result.isDecided()).put("why", result.why());
        node.put("promised", result.plan().isGuaranteed())
                .put("agents", result.plan().voters());
        node.put("byzantine", result.plan().liars()).put("lies", VotingReport.lies(result.plan()));
        return node.put("seed", result.plan().seed());
    }

    private static ObjectNode decisionsFields(DecisionsResult result) {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", result.isPassed()).put("why", result.why()).put("promised", true);
        node.put("agents", result.plan().voters())
                .put("observers", result.plan().observers());
        node.put("byzantine", 0).put("lies", "").put("seed", result.plan().seed());
        node.putPOJO("troubles", DecisionsReport.troubles(result));
        if (!result.weights().isEmpty()) {
            node.putPOJO("weights", result.weights());
        }
        if (result.plan().countersign() != null) {
            node.put("countersigned", result.countersigned());
        }
        node.put("questions", result.questions()).put("refused", result.refused());
        return node.put("results", result.results()).put("blocks", result.blocks());
    }
}
