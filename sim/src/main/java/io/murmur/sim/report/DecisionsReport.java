package io.murmur.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.decide.DecisionsResult;
import io.murmur.sim.decide.TroubleKind;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints the results of {@code DecisionsRun}s, and writes them as JSON with the fields of a {@link VotingReport} and some more.
 *
 * @param results of at least one run
 * @param scenario the name or file of the scenario; null if there is none
 * @param replay returns the command that repeats the run with a seed
 */
public record DecisionsReport(
        List<DecisionsResult> results, @Nullable String scenario, LongFunction<String> replay) {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    private static final int SEEDS_SHOWN_MAX = 20;

    /** Prints the report. */
    public void print(PrintWriter out) {
        DecisionsResult first = results.getFirst();
        out.printf(
                "Whole agents: %,d with a vote at first, %,d without. Signatures are ideal: a hash in place of Ed25519.%n",
                first.plan().voters(), first.plan().observers());
        List<DecisionsResult> failed =
                results.stream().filter(result -> !result.isPassed()).toList();
        if (results.size() == 1) {
            printTroubles(out, first);
            out.printf(
                    Locale.ROOT,
                    "took         %.2f s of virtual time, %,.0f datagrams of an agent%n",
                    first.seconds(),
                    first.datagrams());
        } else {
            out.printf("passed       %,d of %,d runs%n", results.size() - failed.size(), results.size());
        }
        out.printf(
                "questions    %,d asked, %,d refused; %,d results in %,d blocks%n",
                sum(DecisionsResult::questions),
                sum(DecisionsResult::refused),
                sum(DecisionsResult::results),
                sum(DecisionsResult::blocks));
        if (failed.isEmpty()) {
            out.println("invariants   held: one result for each question, no question left open");
        } else {
            printFailures(out, failed);
        }
        out.flush();
    }

    private void printFailures(PrintWriter out, List<DecisionsResult> failed) {
        DecisionsResult first = failed.getFirst();
        if (results.size() > 1) {
            String seeds = failed.stream()
                    .limit(SEEDS_SHOWN_MAX)
                    .map(result -> Long.toString(result.plan().seed()))
                    .collect(Collectors.joining(", "));
            out.printf("failed       seeds %s%s%n", seeds, failed.size() > SEEDS_SHOWN_MAX ? ", ..." : "");
            printTroubles(out, first);
        }
        first.violations().forEach(violation -> out.printf("violation    %s%n", violation));
        out.printf(
                "FAILED       replay it with:  %s%n", replay.apply(first.plan().seed()));
    }

    private static void printTroubles(PrintWriter out, DecisionsResult result) {
        if (!result.troubles().isEmpty()) {
            out.printf("troubles     %s%n", String.join(", ", troubles(result)));
        }
    }

    private static List<String> troubles(DecisionsResult result) {
        return result.troubles().stream().map(TroubleKind::word).toList();
    }

    private long sum(ToLongFunction<DecisionsResult> figure) {
        return results.stream().mapToLong(figure).sum();
    }

    /**
     * Writes the report as JSON: one object for one run, or an object with all runs.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(Path file) throws IOException {
        ObjectNode node = results.size() == 1 ? object(results.getFirst()) : all();
        node.put("mode", "decisions");
        node.put("signatures", "ideal");
        node.put("version", Build.VERSION);
        MAPPER.writeValue(file.toFile(), node);
    }

    private ObjectNode all() {
        long passed = results.stream().filter(DecisionsResult::isPassed).count();
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", passed == results.size());
        node.put("runsThatDecided", passed);
        ArrayNode runs = node.putArray("runs");
        results.forEach(result -> runs.add(object(result)));
        return node;
    }

    private ObjectNode object(DecisionsResult result) {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", result.isPassed());
        node.put("why", result.why());
        node.put("promised", true);
        node.put("agents", result.plan().voters());
        node.put("observers", result.plan().observers());
        node.put("byzantine", 0);
        node.put("lies", "");
        node.put("seed", result.plan().seed());
        node.set("troubles", MAPPER.valueToTree(troubles(result)));
        node.put("questions", result.questions());
        node.put("refused", result.refused());
        node.put("results", result.results());
        node.put("blocks", result.blocks());
        node.put("rounds", result.rounds());
        node.put("swarmSeconds", result.seconds());
        node.put("datagramsPerAgent", result.datagrams());
        node.put("wallSeconds", result.wallSeconds());
        node.set("violations", MAPPER.valueToTree(result.violations()));
        if (scenario != null) {
            node.put("scenario", scenario);
            node.putArray("breaks");
        }
        return node;
    }
}
