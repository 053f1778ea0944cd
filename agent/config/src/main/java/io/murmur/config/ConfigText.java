package io.murmur.config;

import io.murmur.config.text.ConfigException;
import io.murmur.config.text.ConfigProblem;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The text of a configuration file. Changing a setting keeps the others, with their comments. */
public final class ConfigText {
    private final String name;
    private final List<String> lines;
    private final Yaml root;

    /** Parses a document. Errors refer to it as {@code name}. */
    public ConfigText(String name, String text) throws ConfigException {
        this.name = name;
        this.lines = text.lines().toList();
        this.root = new YamlReader(name).read(text);
    }

    public String text() {
        return String.join("\n", lines) + "\n";
    }

    /** Returns a scalar setting, or a comma-separated list. Empty if the file does not set it. */
    public String get(String path) {
        Yaml node = root;
        for (String key : path.split("\\.", -1)) {
            Yaml.Field field = fields(node).get(key);
            if (field == null) {
                return "";
            }
            node = field.value();
        }
        return plain(node);
    }

    private static String plain(Yaml node) {
        return switch (node) {
            case Yaml.Scalar scalar -> scalar.text();
            case Yaml.Sequence list ->
                list.items().stream().map(ConfigText::plain).collect(Collectors.joining(","));
            default -> "";
        };
    }

    /** Sets values, which are keyed by setting path. Lists are comma-separated, and an empty value removes a setting. */
    public ConfigText with(Map<String, String> values) throws ConfigException {
        ConfigText next = this;
        for (Map.Entry<String, String> setting : ConfigTemplate.inOrder(values).entrySet()) {
            if (!get(setting.getKey()).equals(values.get(setting.getKey()))) {
                String[] path = setting.getKey().split("\\.", 2);
                next = next.set(path[0], path[1], setting.getValue());
            }
        }
        return next;
    }

    private ConfigText set(String sectionName, String key, String yaml) throws ConfigException {
        if (hasBraces(root)) {
            throw new ConfigException(
                    List.of(new ConfigProblem(root.at(), "", "cannot edit a file that is all in braces")));
        }
        Yaml.Field section = fields(root).get(sectionName);
        String header = indent(root, "") + sectionName + ":";
        String deeper = indent(root, "") + "  ";
        if (section == null) {
            return replace(lines.size(), lines.size(), List.of(header, deeper + key + ": " + yaml));
        }
        if (!(section.value() instanceof Yaml.Mapping) || hasBraces(section.value())) {
            List<String> block = new ArrayList<>(List.of(header));
            fields(section.value()).forEach((other, field) -> {
                if (!other.equals(key)) {
                    block.add(deeper + other + ": " + ConfigTemplate.yaml(field.value()));
                }
            });
            block.addAll(line(deeper, key, yaml));
            return replace(section.at().line() - 1, end(section), block);
        }
        List<String> line = line(indent(section.value(), deeper), key, yaml);
        Yaml.Field old = fields(section.value()).get(key);
        return old == null
                ? replace(end(section), end(section), line)
                : replace(old.at().line() - 1, end(old), line);
    }

    private static List<String> line(String indent, String key, String yaml) {
        return yaml.isEmpty() ? List.of() : List.of(indent + key + ": " + yaml);
    }

    private ConfigText replace(int from, int to, List<String> replacement) throws ConfigException {
        List<String> next = new ArrayList<>(lines.subList(0, from));
        next.addAll(replacement);
        next.addAll(lines.subList(to, lines.size()));
        return new ConfigText(name, String.join("\n", next) + "\n");
    }

    /** Returns the number of a field's last line. Items and closing brackets need no deeper indentation. */
    private int end(Yaml.Field field) {
        int end = field.at().line();
        for (int i = end; i < lines.size(); i++) {
            String content = lines.get(i).stripLeading();
            if (content.isEmpty() || content.startsWith("#")) {
                continue;
            }
            if (lines.get(i).length() - content.length() < field.at().column() && !content.matches("-|(- |]|}).*")) {
                break;
            }
            end = i + 1;
        }
        return end;
    }

    private boolean hasBraces(Yaml node) {
        int line = node.at().line();
        return line >= 1
                && line <= lines.size()
                && lines.get(line - 1).startsWith("{", node.at().column() - 1);
    }

    private static String indent(Yaml mapping, String otherwise) {
        return fields(mapping).values().stream()
                .findFirst()
                .map(field -> " ".repeat(field.at().column() - 1))
                .orElse(otherwise);
    }

    private static Map<String, Yaml.Field> fields(Yaml node) {
        return node instanceof Yaml.Mapping mapping ? mapping.fields() : Map.of();
    }
}
