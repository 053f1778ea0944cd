package io.murmur.sim.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the output of {@code --print-scenario}: a valid scenario that documents every key and sets only defaults.
 * Examples are commented out by a {@code #} without a following space, and are valid when uncommented.
 */
public final class PrintedScenario {
    private static final int WIDTH = 110;
    private static final String INDENT = "  ";
    private static final List<String> SECTIONS = List.of(
            "settings",
            "workload",
            "jobs",
            "flood",
            "program",
            "network",
            "machines",
            "facts",
            "operations",
            "faults",
            "expectations");

    private final StringBuilder text = new StringBuilder();

    private PrintedScenario() {}

    public static String text() {
        PrintedScenario printed = new PrintedScenario();
        printed.comment(
                "# ",
                "Every key of a scenario for `murmur sim --scenario FILE`, with its default. Omit what you do not"
                        + " need. To use a line like #this, remove the #. Rounds last 200 ms and count from 0.");
        KeyHelp scenario = KeyHelp.scenario();
        printed.keys("", scenario.scalars());
        SECTIONS.stream().map(scenario::key).forEach(printed::section);
        return printed.text.toString();
    }

    /** Returns the name and a description of each ready scenario. */
    public static String list() {
        PrintedScenario printed = new PrintedScenario();
        for (String name : ScenarioReader.READY) {
            printed.text.append(name).append('\n');
            String summary = ScenarioReader.read(name).summary().strip();
            printed.comment(INDENT + INDENT, summary.isEmpty() ? openingComment(name) : summary);
        }
        return printed.text.toString();
    }

    private static String openingComment(String name) {
        return ScenarioReader.text(name)
                .lines()
                .takeWhile(line -> line.startsWith("# "))
                .map(line -> line.substring(1).strip())
                .collect(Collectors.joining(" "));
    }

    private void section(KeyHelp section) {
        text.append('\n');
        comment("# ", section.meaning());
        if (section.kinds().isEmpty()) {
            text.append(section.name()).append(":\n");
            keys(INDENT, section.keys());
        } else {
            list(section);
        }
    }

    /** Prints a list whose items have kinds. The keys that kinds share come first. */
    private void list(KeyHelp list) {
        for (KeyHelp key : list.keys()) {
            commentOn("#   ", key);
            nested("#" + INDENT, key);
        }
        text.append(list.name()).append(":\n");
        for (KeyHelp kind : list.kinds()) {
            variant(INDENT, kind, list);
            text.append(INDENT).append("#- ").append(kind.example()).append('\n');
        }
    }

    private void keys(String indent, List<KeyHelp> keys) {
        for (KeyHelp help : keys) {
            boolean literal = help.hasLiteralDefault();
            text.append(indent.isEmpty() ? "\n" : "");
            comment(indent + "# ", describe(help, !literal));
            nested(indent + "#", help);
            text.append(indent + (literal ? "" : "#") + help.name() + ": ")
                    .append(literal ? help.defaultValue() : help.example())
                    .append('\n');
        }
    }

    /** Lists the nested keys and the variants of a value, as comments. */
    private void nested(String prefix, KeyHelp help) {
        for (KeyHelp key : help.keys()) {
            commentOn(prefix + INDENT + " ", key);
            nested(prefix + INDENT, key);
        }
        help.kinds().forEach(kind -> variant(prefix.substring(0, prefix.length() - 1), kind, help));
    }

    private void variant(String indent, KeyHelp kind, KeyHelp list) {
        comment(indent + "# ", kind.name() + ": " + kind.meaning());
        kind.keys().stream().filter(key -> !list.hasKey(key)).forEach(key -> commentOn(indent + "#   ", key));
    }

    private void commentOn(String prefix, KeyHelp key) {
        comment(prefix, key.name() + ": " + describe(key, true));
    }

    private static String describe(KeyHelp help, boolean withDefault) {
        List<String> details = new ArrayList<>();
        if (help.printsRange()) {
            details.add(help.range());
        }
        if (withDefault && !help.defaultValue().isEmpty()) {
            details.add("default " + help.defaultValue());
        }
        return help.meaning() + (details.isEmpty() ? "" : " (" + String.join("; ", details) + ")");
    }

    /** Appends a comment, wrapped at {@link #WIDTH} columns. */
    private void comment(String prefix, String comment) {
        StringBuilder line = new StringBuilder(prefix);
        for (String word : comment.split(" ", -1)) {
            if (line.length() + word.length() > WIDTH) {
                text.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(prefix);
            }
            line.append(word).append(' ');
        }
        text.append(line.toString().stripTrailing()).append('\n');
    }
}
