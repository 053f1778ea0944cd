package io.murmur.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The documentation of one setting in the bundled {@code murmur.yaml}.
 *
 * @param defaultValue as written in YAML
 * @param higher the effect of a higher value; empty if none is documented
 */
record SettingDoc(String section, String name, String defaultValue, String description, String higher) {
    private static final Pattern SECTION = Pattern.compile("(\\w+):");
    private static final Pattern SETTING = Pattern.compile(" {0,2}(\\w+): (.*)");
    private static final String TOP = "Top level";
    private static final String HIGHER = "Higher: ";

    /** A section and its settings. */
    record Section(String name, String description, List<SettingDoc> settings) {}

    String path() {
        return section.equals(TOP) ? name : section + "." + name;
    }

    /** Returns all sections in file order. */
    static List<Section> sections() {
        List<Section> sections = new ArrayList<>(List.of(new Section(TOP, "", new ArrayList<>())));
        List<String> comment = new ArrayList<>();
        for (String line : ConfigReader.template().lines().toList()) {
            Matcher header = SECTION.matcher(line);
            Matcher setting = SETTING.matcher(line);
            if (line.strip().startsWith("#")) {
                comment.add(line.strip().substring(1).strip());
                continue;
            }
            String text = String.join(" ", comment);
            if (header.matches()) {
                sections.add(new Section(header.group(1), text, new ArrayList<>()));
            } else if (setting.matches()) {
                Section section = sections.getLast();
                section.settings.add(of(section.name, setting.group(1), setting.group(2), text));
            }
            comment.clear();
        }
        return sections;
    }

    private static SettingDoc of(String section, String name, String defaultValue, String text) {
        int higher = text.indexOf(HIGHER);
        return higher < 0
                ? new SettingDoc(section, name, defaultValue, text, "")
                : new SettingDoc(
                        section, name, defaultValue, text.substring(0, higher).strip(), text.substring(higher + 8));
    }
}
