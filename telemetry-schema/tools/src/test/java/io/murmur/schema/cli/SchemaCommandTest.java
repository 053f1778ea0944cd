package io.murmur.schema.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line, run as a user runs it from a checkout. */
class SchemaCommandTest {
    @TempDir
    Path folder = Path.of("");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        return SchemaCommand.run(new PrintWriter(out), new PrintWriter(err), arguments);
    }

    @Test
    void theRegistryOfThisCheckoutHasNoProblems() {
        assertEquals(0, run("check", "--registry", "../registry"), err::toString);
        assertTrue(out.toString().endsWith("no problems\n"), out::toString);
    }

    @Test
    void theRegistryIsCompatibleWithTheLastRelease() {
        assertEquals(0, run("diff", "--registry", "../registry", "--baseline", "../baseline"), () -> out + "" + err);
    }

    @Test
    void anInvalidIntegerIsAUsageErrorThatStatesWhatIsExpected() {
        assertEquals(2, run("live-check", "--admin-port", "1,000"));
        assertTrue(err.toString().contains("expected an integer such as 1000, not '1,000'"), err::toString);
    }

    @Test
    void anErrorIsPrintedWithFileAndLine() throws IOException {
        copy(Path.of("../registry"), folder);
        replace(folder.resolve("events.yaml"), "murmur.agent.refutation", "murmur.agent.Refutation");

        assertEquals(1, run("check", "--registry", folder.toString()));
        assertTrue(
                out.toString().contains(folder + "/events.yaml:11: 'murmur.agent.Refutation' is not snake_case"),
                out::toString);
    }

    @Test
    void anErrorIsPrintedAsJson() throws IOException {
        copy(Path.of("../registry"), folder);
        replace(folder.resolve("events.yaml"), "murmur.agent.refutation", "murmur.agent.Refutation");

        assertEquals(1, run("check", "--json", "--registry", folder.toString()));
        JsonNode problem = new ObjectMapper().readTree(out.toString()).at("/problems/0");
        assertEquals(folder + "/events.yaml", problem.get("file").asText());
        assertEquals(11, problem.get("line").asInt());
    }

    @Test
    void diffIgnoresChangesOfWording() throws IOException {
        copy(Path.of("../registry"), folder);
        replace(folder.resolve("entities.yaml"), "brief: An agent of the swarm.", "brief: One agent.");

        assertEquals(0, run("diff", "--registry", folder.toString(), "--baseline", "../registry"));
        assertEquals("0 changes, 0 of them breaking\n", out.toString());
    }

    @Test
    void diffFailsOnAChangedUnit() throws IOException {
        copy(Path.of("../registry"), folder);
        replace(folder.resolve("metrics.yaml"), "unit: \"{round}\"", "unit: \"{turn}\"");

        assertEquals(1, run("diff", "--registry", folder.toString(), "--baseline", "../registry"));
        assertTrue(out.toString().contains("breaking: the unit of 'murmur.gossip.rounds'"), out::toString);
        assertTrue(out.toString().endsWith("1 changes, 1 of them breaking\n"), out::toString);
    }

    @Test
    @Tag("slow")
    void documentsAreWrittenOnceAndThenCurrent() throws IOException {
        for (String target : List.of("docs", "rules", "dashboards", "java")) {
            copy(
                    Path.of("../templates/registry", target),
                    Files.createDirectories(folder.resolve("telemetry-schema/templates/registry/" + target)));
        }
        String[] docs = {"docs", "--registry", "../registry", "--root", folder.toString()};

        assertEquals(1, run("docs", "--check", "--registry", "../registry", "--root", folder.toString()));
        assertFalse(Files.exists(folder.resolve("docs")));
        out.getBuffer().setLength(0);
        assertEquals(0, run(docs), err::toString);
        assertTrue(out.toString().startsWith("docs/reference/telemetry.md\n"), out::toString);
        out.getBuffer().setLength(0);
        assertEquals(0, run(docs));
        assertEquals("", out.toString());
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static void replace(Path file, String right, String other) throws IOException {
        String text = Files.readString(file);
        assertTrue(text.contains(right), right);
        Files.writeString(file, text.replaceFirst(Pattern.quote(right), Matcher.quoteReplacement(other)));
    }

    @Test
    void aMissingDirectoryIsReported() {
        assertEquals(2, run("check", "--registry", "nowhere"));
        assertEquals("murmur schema: no such file or directory: nowhere\n", err.toString());
    }

    @Test
    void aSubcommandIsRequired() {
        assertEquals(2, run());
        assertTrue(err.toString().startsWith("Missing subcommand.\n"), err::toString);
    }

    @Test
    void theLauncherUsesThisMainClass() throws IOException {
        String launcher = Files.readString(Path.of("../../murmur"));

        assertTrue(launcher.contains("main=" + SchemaCommand.class.getName() + "\n"));
    }
}
