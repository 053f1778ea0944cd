package io.murmur.config;

import io.murmur.config.SettingDoc.Section;
import io.murmur.protocol.manual.Page;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/**
 * Generates {@code docs/reference/configuration.md} from the bundled {@code murmur.yaml} and each setting's validation.
 */
final class ConfigurationPage {
    private static final String HEADER = """
            # Configuration

            An agent reads its configuration from a YAML file, environment variables and the options of `murmur agent`.
            A variable overrides the file, and an option overrides both.

                ./murmur agent --print-config > murmur.yaml                # every setting, with its default and description
                ./murmur agent --config murmur.yaml --check-config         # validates the file
                MURMUR_GOSSIP_FANOUT=4 ./murmur agent --config murmur.yaml

            * Durations are written as `200ms`, `1.5s`, `10m`, `1h` or `1d`, sizes as `1200B`, `16KiB` or `4MiB`. Lists in variables are comma-separated.
            * An unknown key, a YAML alias or a value out of range prevents the agent from starting. The error gives the position and the expected value. A key without a value keeps its default.
            * Some settings constrain each other. Each range below applies when all other settings have their defaults.
            * `./murmur reload` applies the settings marked **live** to [a running agent](../operate/operations.md#change-settings). All others require a restart.
            * All agents of a swarm should have the same sections `swarm`, `gossip`, `membership`, `tree` (except `tree.priority`) and `limits`,
              and the same `security.signatures`.
            """;

    private ConfigurationPage() {}

    static String text() {
        StringBuilder page = new StringBuilder()
                .append("<!-- ")
                .append(Page.origin("agent/config/src/main/resources/io/murmur/config/murmur.yaml"))
                .append(" -->\n\n")
                .append(HEADER);
        for (Section section : SettingDoc.sections()) {
            append(section, page);
        }
        return page.toString();
    }

    private static void append(Section section, StringBuilder page) {
        page.append("\n## ").append(section.name()).append('\n');
        if (!section.description().isEmpty()) {
            page.append(section.description()).append("\n\n");
        }
        boolean numbers = section.settings().stream()
                .anyMatch(setting -> !setting.higher().isEmpty());
        page.append("| setting and variable | default | range | description |")
                .append(numbers ? " effect of a higher value |\n|---|---|---|---|---|\n" : "\n|---|---|---|---|\n");
        for (SettingDoc setting : section.settings()) {
            page.append("| `%s`%s<br>`%s` | `%s` | %s | %s |"
                    .formatted(
                            setting.name(),
                            component(Config.DEFAULT, setting.path()).isAnnotationPresent(Live.class)
                                    ? " **live**"
                                    : "",
                            ConfigReader.variable(setting.path()),
                            setting.defaultValue(),
                            Ranges.of(setting.path(), valueAt(Config.DEFAULT, setting.path())),
                            cell(setting.description())));
            page.append(numbers ? " " + cell(capital(setting.higher())) + " |\n" : "\n");
        }
    }

    /** Returns the value of the setting at a path. */
    static Object valueAt(Record record, String path) {
        Object value = Records.get(named(record, path), record);
        int dot = path.indexOf('.');
        return dot < 0 ? value : valueAt((Record) value, path.substring(dot + 1));
    }

    private static RecordComponent component(Record record, String path) {
        RecordComponent component = named(record, path);
        int dot = path.indexOf('.');
        return dot < 0 ? component : component((Record) Records.get(component, record), path.substring(dot + 1));
    }

    /** Returns the component that the first segment of a path names. */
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

    /** Formats text as a table cell, and turns paths of pages into links. */
    private static String cell(String text) {
        return text.replace("|", "\\|").replaceAll("docs/([\\w/-]+)\\.md", "[$1](../$1.md)");
    }
}
