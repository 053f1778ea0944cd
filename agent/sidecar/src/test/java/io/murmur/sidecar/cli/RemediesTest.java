package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Finds the commands in the sources of health problems, of doctor's findings and of the page's remedies. */
class RemediesTest {
    /** These only show something. */
    static final List<String> DIAGNOSTIC = List.of(
            "health",
            "doctor",
            "members",
            "tree",
            "list",
            "discarded",
            "keys",
            "capacity",
            "voters",
            "ledger status",
            "counter");

    private static final Pattern REPORTS =
            Pattern.compile("\\.raise\\(|findings\\.add|notes\\.add|LedgerTrouble\\.Cause");

    /** The files whose texts another one reports. */
    private static final Set<String> QUOTED = Set.of(
            "PassportAdvice",
            "Admissions",
            "JoinToken",
            "Denial",
            "HeldPassport",
            "Tokens",
            "AdmissionCheck",
            "ReplicaGuard",
            "CrashRepair",
            "MemberFile",
            "LedgerFounding");

    /** Commands that those files name, but not as the remedy of a problem. */
    private static final Set<String> MENTIONS = Set.of(
            "AdmissionCheck: init",
            "Admissions: delegate --list",
            "JoinToken: invite",
            "JoinToken: join --",
            "KeyRotation: keys use",
            "Tokens: token");

    private record Printed(String file, String command) {
        /** Returns the file, the command's name and its options. */
        String key() {
            return Stream.of(command.split(" ", -1))
                    .filter(word -> word.matches("[a-z-]+"))
                    .collect(Collectors.joining(" ", file + ": ", ""));
        }
    }

    private static List<Printed> printed() throws IOException {
        List<Printed> all = new ArrayList<>();
        for (String module : List.of("sidecar", "ledger", "embedded")) {
            try (Stream<Path> files = Files.walk(Page.root().resolve("agent/" + module + "/src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = file.getFileName().toString().replace(".java", "");
                    String source = Files.readString(file);
                    if (QUOTED.contains(name) || REPORTS.matcher(source).find()) {
                        commands(source).forEach(command -> all.add(new Printed(name, command)));
                    }
                }
            }
        }
        all.removeIf(each -> MENTIONS.contains(each.key()));
        return all;
    }

    /** Joins concatenated literals, and puts X for what is computed between them. */
    private static Stream<String> commands(String source) {
        return Pattern.compile("`murmur ([^`]+)`")
                .matcher(source.replaceAll("\"\\s*\\+\\s*\"", ""))
                .results()
                .map(found ->
                        found.group(1).replaceAll("\"\\s*\\+[^\"]*\"", "X").replaceFirst(" > .*", ""));
    }

    @Test
    void everyPrintedCommandParses() throws IOException {
        CommandLine parser = Murmur.withAllCommands();
        assertAll(printed().stream()
                .map(each -> () -> assertDoesNotThrow(
                        () -> parser.parseArgs(
                                each.command.replaceAll("\\b[A-Z]+\\b", "1").split(" ", -1)),
                        each::toString)));
    }

    @Test
    void everyRemedyHasACase() throws IOException {
        Set<String> remedies = printed().stream()
                .filter(each -> !DIAGNOSTIC.contains(each.command) && !each.command.endsWith("--help"))
                .map(Printed::key)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> cases = Stream.of(RemediesIT.class.getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(RemediesIT.Runs.class)))
                .flatMap(runs -> Stream.of(runs.value()))
                .collect(Collectors.toCollection(TreeSet::new));

        assertEquals(remedies, cases, "each remedy needs a test with @Runs in RemediesIT");
    }

    /** The page cannot know how an agent was set up, so it leaves the steps to the agent's reason. */
    @Test
    void thePagesRemediesOnlyDiagnose() throws IOException {
        String source = Files.readString(
                Page.root().resolve("agent/sidecar/src/main/resources/io/murmur/sidecar/ui/remedies.js"));
        assertAll(source.lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> () -> assertTrue(
                        DIAGNOSTIC.contains(line.replaceAll(".*\\[|[',\\]]", "")) && !line.matches(".*(murmur | --).*"),
                        line)));
    }
}
