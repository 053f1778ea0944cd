package io.murmur.config;

import io.murmur.config.Knob.Section;
import io.murmur.protocol.manual.Page;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Makes {@code docs/reference/configuration.md} from the shipped {@code murmur.yaml} and the checks of each knob. */
final class ConfigurationPage {
    private static final String BEGINNING = """
            # Configuration

            An agent takes its configuration from a file in YAML, from environment variables and from options of `murmur agent`.
            A variable wins over the file, and an option over both.

                ./murmur agent --print-config > murmur.yaml                # every knob, with its default and what it does
                ./murmur agent --config murmur.yaml --check-config         # says what is wrong with it
                MURMUR_GOSSIP_FANOUT=4 ./murmur agent --config murmur.yaml

            * Durations are written as `200ms`, `5s`, `10m`, `1h` or `1d`, sizes as `1200B`, `16KiB` or `4MiB`. Lists in variables have commas.
            * An agent does not start with a key that it does not know or a value out of range. It says where that is, and what it expects.
            * A range holds while all other knobs have their defaults: some must fit each other.
            * A running agent takes the knobs marked **live** when `./murmur reload` has it [read its configuration again](../operate/operations.md#change-settings). All others need a restart.
            * All agents of a swarm should have the same sections `swarm`, `gossip`, `membership`, `tree` (but for `tree.priority`) and `limits`,
              and the same `security.signatures`.
            """;

    private ConfigurationPage() {}

    static String text() {
        StringBuilder page = new StringBuilder()
                .append("<!-- ")
                .append(Page.origin("agent/config/src/main/resources/io/murmur/config/murmur.yaml"))
                .append(" -->\n\n")
                .append(BEGINNING);
        for (Section section : Knob.sections()) {
            append(section, page);
            if (section.name().equals("telemetry")) {
                page.append(BasicMetrics.text());
            }
        }
        return page.toString();
    }

    private static void append(Section section, StringBuilder page) {
        page.append("\n## ").append(section.name()).append('\n');
        if (!section.words().isEmpty()) {
            page.append(section.words()).append("\n\n");
        }
        boolean numbers =
                section.knobs().stream().anyMatch(knob -> !knob.higher().isEmpty());
        page.append("| knob and variable | default | range | what it is |")
                .append(numbers ? " what a higher value does |\n|---|---|---|---|---|\n" : "\n|---|---|---|---|\n");
        for (Knob knob : section.knobs()) {
            page.append("| `%s`%s<br>`%s` | `%s` | %s | %s |"
                    .formatted(
                            knob.name(),
                            component(Config.DEFAULT, knob.path()).isAnnotationPresent(Live.class) ? " **live**" : "",
                            ConfigReader.variable(knob.path()),
                            knob.standard(),
                            Ranges.of(knob.path(), standard(Config.DEFAULT, knob.path())),
                            cell(knob.words())));
            page.append(numbers ? " " + cell(capital(knob.higher())) + " |\n" : "\n");
        }
    }

    /** The default of a knob as a value. */
    static Object standard(Record record, String path) {
        Object value = Records.get(named(record, path), record);
        int dot = path.indexOf('.');
        return dot < 0 ? value : standard((Record) value, path.substring(dot + 1));
    }

    private static RecordComponent component(Record record, String path) {
        RecordComponent component = named(record, path);
        int dot = path.indexOf('.');
        return dot < 0 ? component : component((Record) Records.get(component, record), path.substring(dot + 1));
    }

    /** The component that a path begins with. */
    private static RecordComponent named(Record record, String path) {
        String name = path.split("\\.", 2)[0];
        return Arrays.stream(record.getClass().getRecordComponents())
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String capital(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** A text as a cell of a table, with links to other pages. */
    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("docs/([\\w/-]+)\\.md", "[$1](../$1.md)");
    }
}
