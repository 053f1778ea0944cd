package io.murmur.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.decide.VotingPlan;
import io.murmur.sim.decide.VotingResult;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells people and programs what came of one run or several. */
public final class VotingReport {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private final List<VotingResult> results;
    private final VotingPlan plan;
    private final @Nullable String scenario;

    /**
     * Makes the report of at least one run.
     *
     * @param scenario the name or the file of the scenario that was run; null if options alone said what happens
     */
    public VotingReport(List<VotingResult> results, @Nullable String scenario) {
        this.results = List.copyOf(results);
        this.plan = results.getFirst().plan();
        this.scenario = scenario;
    }

    private long decided() {
        return results.stream().filter(VotingResult::isDecided).count();
    }

    /** Prints the report. */
    public void print(PrintWriter out) {
        out.printf(
                "The agreement on one block: %,d voters, %s. Signatures are ideal: a hash in place of Ed25519.%n",
                plan.voters(), plan.liars() == 0 ? "all honest" : "%,d lie (%s)".formatted(plan.liars(), lies(plan)));
        if (!plan.breaks().isEmpty()) {
            out.printf("broken       rules of honest voters: %s%n", String.join(", ", breaks(plan)));
        }
        if (results.size() == 1) {
            print(out, results.getFirst());
        } else {
            out.printf("decided      %,d of %,d runs%n", decided(), results.size());
            if (decided() > 0) {
                Distribution rounds = rounds();
                out.printf(
                        Locale.ROOT,
                        "rounds       %.2f on average, %d at the 99th percentile, %d at most%n",
                        rounds.mean(),
                        rounds.p99(),
                        rounds.max());
            }
            results.stream()
                    .filter(result -> !result.isDecided())
                    .findFirst()
                    .ifPresent(result -> out.printf(
                            "not decided  seed %d: %s%n", result.plan().seed(), result.why()));
        }
        results.stream()
                .filter(result -> !result.isPassed())
                .findFirst()
                .ifPresentOrElse(
                        failed -> {
                            if (results.size() > 1) {
                                printViolations(out, failed);
                            }
                            out.printf("FAILED       replay it with:  %s%n", command(failed.plan()));
                        },
                        () -> out.println("invariants   held: never two blocks, no honest voter contradicts itself,"
                                + " every certificate verifies"));
        out.flush();
    }

    private static void print(PrintWriter out, VotingResult result) {
        out.printf("%-12s %s%n", result.isDecided() ? "decided" : "not decided", result.why());
        out.printf(
                Locale.ROOT,
                "took         %d rounds, %.2f s of virtual time, %,.0f datagrams of a voter%n",
                result.rounds(),
                result.seconds(),
                result.datagrams());
        printViolations(out, result);
    }

    private static void printViolations(PrintWriter out, VotingResult result) {
        result.violations().forEach(violation -> out.printf("violation    %s%n", violation));
    }

    private String command(VotingPlan failed) {
        return scenario == null
                ? "%s decide --agents %d --byzantine %d --lies %s --seed %d"
                        .formatted(ReplayLine.sim(), failed.voters(), failed.liars(), lies(failed), failed.seed())
                : "%s decide --scenario %s --agents %d --seed %d"
                        .formatted(ReplayLine.sim(), ReplayLine.quoted(scenario), failed.voters(), failed.seed());
    }

    private Distribution rounds() {
        return Distribution.of(results.stream()
                .filter(VotingResult::isDecided)
                .mapToLong(VotingResult::rounds)
                .toArray());
    }

    /**
     * Writes the report as JSON: one object for one run, or an object with all runs.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(Path file) throws IOException {
        ObjectNode node = results.size() == 1 ? object(results.getFirst()) : all();
        node.put("mode", "agreement");
        node.put("signatures", "ideal");
        node.put("version", Build.VERSION);
        MAPPER.writeValue(file.toFile(), node);
    }

    private ObjectNode all() {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", decided() == results.size());
        node.put("runsThatDecided", decided());
        ArrayNode runs = node.putArray("runs");
        results.forEach(result -> runs.add(object(result)));
        return node;
    }

    private ObjectNode object(VotingResult result) {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("decided", result.isDecided());
        node.put("why", result.why());
        node.put("promised", result.plan().isPromised());
        node.put("agents", result.plan().voters());
        node.put("byzantine", result.plan().liars());
        node.put("lies", lies(result.plan()));
        node.put("seed", result.plan().seed());
        node.put("rounds", result.rounds());
        node.put("swarmSeconds", result.seconds());
        node.put("datagramsPerAgent", result.datagrams());
        node.put("wallSeconds", result.wallSeconds());
        node.set("violations", MAPPER.valueToTree(result.violations()));
        if (scenario != null) {
            node.put("scenario", scenario);
            node.set("breaks", MAPPER.valueToTree(breaks(result.plan())));
        }
        return node;
    }

    private static String lies(VotingPlan plan) {
        return plan.groups().stream()
                .map(group -> name(group.lies()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static List<String> breaks(VotingPlan plan) {
        return plan.breaks().stream().sorted().map(VotingReport::name).toList();
    }

    private static String name(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
