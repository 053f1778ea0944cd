package io.murmur.sim.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Generates the tables of scenario keys in {@code docs/reference/scenarios.md}. */
final class ScenarioKeysPage {
    private final StringBuilder page = new StringBuilder();

    private ScenarioKeysPage() {}

    static String text() {
        ScenarioKeysPage page = new ScenarioKeysPage();
        page.table("", "", ScenarioKeys.SWARM);
        for (KeyGroup<?> group : List.of(
                ScenarioKeys.SETTINGS,
                ScenarioKeys.WORKLOAD,
                ScenarioKeys.MERGING,
                ProgramKeys.PROGRAM,
                NetworkKeys.NETWORK)) {
            page.table("`" + group.name() + "`: " + lower(group.meaning()), "", group.keys());
        }
        page.part(NetworkKeys.LATENCY);
        page.part(NetworkKeys.REGIONS);
        page.part(NetworkKeys.OBSTACLES);
        page.part(NetworkKeys.WAYS);
        page.table("`machines`: " + lower(MachineKeys.MACHINES.meaning()), "", MachineKeys.MACHINES.keys());
        page.table("`jobs`: " + lower(JobKeys.JOBS.meaning()), "", JobKeys.JOBS.keys());
        page.table("`flood`: " + lower(FloodKeys.FLOOD.meaning()), "", FloodKeys.FLOOD.keys());
        page.table("`facts`: " + lower(OperationKeys.FACTS.meaning()), "", OperationKeys.FACTS.keys());
        page.list("`operations`: a list of operations. Each has a `kind`, and some of these keys.", OperationKeys.KEY);
        page.table("`expect`: " + OperationKeys.EXPECTED.meaning() + ".", "", OperationKeys.EXPECTED.keys());
        page.list("`faults`: a list of faults. Each has a `kind`, and these keys schedule it.", FaultKeys.KEY);
        KeyGroup<?> expected = ExpectationKeys.EXPECTATIONS;
        page.table("`" + expected.name() + "`: " + lower(expected.meaning()), "", expected.keys());
        return page.page.toString();
    }

    private static String lower(String sentence) {
        return sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1);
    }

    private void part(Key<?> part) {
        if (!part.help().kinds().isEmpty()) {
            heading(
                    "A `" + part.name() + "` has a `kind`, which selects its other keys.",
                    "| kind | key | default | range | description |");
            part.help().kinds().forEach(kind -> kind(kind, part.help()));
        } else {
            table(
                    "`" + part.name() + "`: " + part.help().meaning() + ".",
                    "",
                    part.help().keys());
        }
    }

    private void list(String intro, Key<?> list) {
        table(intro, "", list.help().keys());
        page.append('\n');
        heading("", "| kind | key | default | range | description |");
        list.help().kinds().forEach(kind -> kind(kind, list.help()));
    }

    private void kind(KeyGroup<?> kind, KeyHelp list) {
        List<Key<?>> times = kind.keys().stream().filter(list::hasKey).toList();
        String when = times.stream().map(key -> "`" + key.name() + "`").collect(Collectors.joining(", "));
        page.append("| `%s` | %s | | | %s |%n".formatted(kind.name(), when, kind.meaning()));
        kind.keys().stream().filter(key -> !times.contains(key)).forEach(key -> row("| ", key));
    }

    private void table(String intro, String prefix, List<Key<?>> keys) {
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

    private void row(String prefix, Key<?> key) {
        KeyHelp help = key.help();
        String fallback = help.hasLiteralDefault() ? "`" + help.defaultValue() + "`" : help.defaultValue();
        page.append(
                "%s| `%s` | %s | %s | %s |%n".formatted(prefix, key.name(), fallback, help.range(), help.meaning()));
    }
}
