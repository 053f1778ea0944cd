package io.murmur.config;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders the bundled {@code murmur.yaml}, including its comments, with some values replaced. */
public final class ConfigTemplate {
    private static final Pattern SECTION = Pattern.compile("(\\w+):");
    private static final Pattern SETTING = Pattern.compile("  (\\w+): (.*)");

    private ConfigTemplate() {}

    /** Returns the file with the given values, which are keyed by setting path. Lists are comma-separated. */
    public static String with(Map<String, String> values) {
        StringBuilder text = new StringBuilder();
        String section = "";
        for (String line : ConfigReader.template().lines().toList()) {
            Matcher header = SECTION.matcher(line);
            Matcher setting = SETTING.matcher(line);
            section = header.matches() ? header.group(1) : section;
            String value = setting.matches() ? values.get(section + "." + setting.group(1)) : null;
            text.append(value == null ? line : "  " + setting.group(1) + ": " + yaml(value, setting.group(2)))
                    .append('\n');
        }
        return text.toString();
    }

    private static String yaml(String value, String original) {
        return original.startsWith("[")
                ? Arrays.stream(value.split(",", -1))
                        .map(String::strip)
                        .map(ConfigTemplate::quoted)
                        .collect(Collectors.joining(", ", "[", "]"))
                : quoted(value);
    }

    /** Quotes a value so that YAML reads it verbatim. */
    private static String quoted(String value) {
        return "'" + value.replace("'", "''") + "'";
    }
}
