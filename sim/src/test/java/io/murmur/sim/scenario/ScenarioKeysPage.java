package io.murmur.sim.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables of scenario keys in {@code docs/reference/scenarios.md}. */
final class ScenarioKeysPage {
    private final StringBuilder page = new StringBuilder();

    private ScenarioKeysPage() {}

    static String text() {
        ScenarioKeysPage page = new ScenarioKeysPage();
        KeyHelp scenario = KeyHelp.scenario();
        KeyHelp network = scenario.key("network");
        page.table("", "", scenario.scalars());
        page.section(scenario.key("settings"));
        page.section(scenario.key("workload"));
        page.section(scenario.key("workload").key("merging"));
        page.section(scenario.key("program"));
        page.section(network);
        Stream.of("latency", "regions", "obstacles").map(network::key).forEach(page::part);
        page.part(network.key("regions").key("ways"));
        Stream.of("machines", "jobs", "flood", "facts").map(scenario::key).forEach(page::section);
        KeyHelp operations = scenario.key("operations");
        page.list("`operations`: a list of operations. Each has a `kind`, and some of these keys.", operations);
        page.part(operations.key("expect"));
        page.list("`faults`: a list of faults. Each has a `kind`, and these keys schedule it.", scenario.key("faults"));
        page.section(scenario.key("expectations"));
        return page.page.toString();
    }

    private void section(KeyHelp section) {
        table("`" + section.name() + "`: " + lower(section.meaning()), "", section.keys());
    }

    private static String lower(String sentence) {
        return sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1);
    }

    private void part(KeyHelp part) {
        if (!part.kinds().isEmpty()) {
            heading(
                    "A `" + part.name() + "` has a `kind`, which selects its other keys.",
                    "| kind | key | default | range | description |");
            part.kinds().forEach(kind -> kind(kind, part));
        } else {
            table("`" + part.name() + "`: " + part.meaning() + ".", "", part.keys());
        }
    }

    private void list(String intro, KeyHelp list) {
        table(intro, "", list.keys());
        page.append('\n');
        heading("", "| kind | key | default | range | description |");
        list.kinds().forEach(kind -> kind(kind, list));
    }

    private void kind(KeyHelp kind, KeyHelp list) {
        List<KeyHelp> times = kind.keys().stream().filter(list::hasKey).toList();
        String when = times.stream().map(key -> "`" + key.name() + "`").collect(Collectors.joining(", "));
        page.append("| `%s` | %s | | | %s |%n".formatted(kind.name(), when, kind.meaning()));
        kind.keys().stream().filter(key -> !times.contains(key)).forEach(key -> row("| ", key));
    }

    private void table(String intro, String prefix, List<KeyHelp> keys) {
        heading(intro, "| key | default | range | description |");
        keys.forEach(key -> row(prefix, key));
    }

    private void heading(String intro, String columns) {
        page.append(intro.isEmpty() ? "" : "\n" + intro + "\n\n")
                .append(columns)
                .append('\n')
                .append(columns.replaceAll("[^|]+", "---"))
                .append('\n');
    }

    private void row(String prefix, KeyHelp help) {
        String fallback = help.hasLiteralDefault() ? "`" + help.defaultValue() + "`" : help.defaultValue();
        page.append(
                "%s| `%s` | %s | %s | %s |%n".formatted(prefix, help.name(), fallback, help.range(), help.meaning()));
    }
}
