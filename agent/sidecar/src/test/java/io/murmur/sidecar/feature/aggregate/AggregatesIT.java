package io.murmur.sidecar.feature.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.InBothTopologies;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The values that agents report reach aggregates, watches, proofs and choices at other agents. */
@Timeout(150)
class AggregatesIT extends InBothTopologies {
    private static final String DISK = "größe/frei %";

    @Override
    protected void startAgents() {
        Stream.of("ada", "ben", "cleo").forEach(name -> swarm.start("agent: {name: %s}".formatted(name)));
        swarm.awaitMembers();
    }

    /** Repeats a command until it succeeds with all these texts in its output, and returns that. */
    private String until(int agent, List<String> command, String... expected) {
        String[] out = {""};
        Eventually.until(() -> {
            CommandRun run = CommandRun.at(swarm.agents().get(agent), command.toArray(String[]::new));
            out[0] = run.out();
            return run.code() == 0
                    && run.err().matches("(murmur: (not verified|names are not signed): .*\n)*")
                    && Stream.of(expected).allMatch(run.out().replaceAll(" +", " ")::contains);
        });
        return out[0];
    }

    @Test
    void reportsReachFiguresProofsChoicesAndWatches(@TempDir Path directory) throws Exception {
        until(0, List.of("aggregate", "define", DISK, "--with", "top:2", "--publish"));
        until(0, List.of("report", DISK, "71.5"));
        until(1, List.of("report", DISK, "-3"));
        until(2, List.of("report", DISK, "2e3"));
        until(
                1,
                List.of("aggregate", "get", DISK, "--fresh"),
                "count 3 of",
                "sum 2068.5\n",
                "mean 689.5\n",
                "min -3\n",
                "top 2000 at cleo\ntop 71.5 at ada\n");

        until(2, List.of("aggregate", "get", DISK), "sum 2068.5\n"); // in a tree, probably the published figures

        String signed = until(0, List.of("aggregate", "get", DISK, "--agent", "ben", "--json"), "\"sum\":2068.5,");
        Path file = Files.writeString(directory.resolve("disk.json"), signed);
        String verified = CommandRun.of("aggregate", "verify", file.toString()).expect(0);
        assertTrue(
                verified.contains("the value -3 of agent "
                        + Encodings.hex(swarm.agents().get(1).node().self().id())),
                verified);

        String chosen =
                until(2, List.of("choose", "3", "--by", DISK + ":low"), "1.00 (-3)", "0.96 (71.5)", "0.00 (2000)");
        assertEquals(
                List.of("ben", "ada", "cleo"),
                chosen.lines()
                        .skip(1)
                        .limit(3)
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .toList());

        until(2, List.of("aggregate", "list"), DISK + " top:2 yes");
        try (Events events =
                Requests.to(swarm.agents().get(2)).events("/v1/aggregates/" + Client.escaped(DISK) + "/watch", null)) {
            until(1, List.of("report", DISK, "--withdraw"));
            Eventually.until(() -> events.next().data().contains("\"sum\":2071.5,"));
            until(0, List.of("aggregate", "delete", DISK));
            Eventually.until(() -> !events.next().data().contains("figures"));
        }
    }
}
