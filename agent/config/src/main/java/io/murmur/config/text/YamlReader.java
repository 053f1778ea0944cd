package io.murmur.config.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.murmur.config.text.Yaml.Field;
import io.murmur.config.text.Yaml.Mapping;
import io.murmur.config.text.Yaml.Mark;
import io.murmur.config.text.Yaml.Scalar;
import io.murmur.config.text.Yaml.Sequence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads one YAML document. Aliases and further documents are refused, because their effect would surprise. */
public final class YamlReader {
    private final String file;

    public YamlReader(String file) {
        this.file = file;
    }

    Yaml read(String text) throws ConfigException {
        return read(new YAMLFactory(), "YAML", text);
    }

    /** Reads JSON. The YAML parser refuses some of it, such as tabs for indentation, but is still tried for what is not JSON. */
    public Yaml readJson(String text) throws ConfigException {
        try {
            return read(new JsonFactory(), "JSON", text);
        } catch (ConfigException notJson) {
            return read(new YAMLFactory(), "JSON", text);
        }
    }

    private Yaml read(JsonFactory format, String name, String text) throws ConfigException {
        try (JsonParser parser = format.createParser(text)) {
            JsonToken first = parser.nextToken();
            Yaml document = first == null ? null : value(parser, 0);
            for (JsonToken more = parser.nextToken(); more != null; more = parser.nextToken()) {
                if (more != JsonToken.VALUE_NULL) {
                    throw refused(parser, "a second document begins here, and only one is read");
                }
            }
            return document == null ? new Mapping(Map.of(), new Mark(file, 1, 1)) : document;
        } catch (JsonProcessingException e) {
            Mark at = e.getLocation() == null ? new Mark(file, 0, 0) : mark(e.getLocation());
            throw new ConfigException(new ConfigProblem(at, "", "not " + name + ": " + cause(e.getOriginalMessage())));
        } catch (IOException e) {
            throw new IllegalStateException("a text can always be read", e);
        }
    }

    private @Nullable Yaml value(JsonParser parser, int depth) throws IOException, ConfigException {
        Mark at = mark(parser.currentTokenLocation());
        if (depth > Yaml.DEPTH_MAX) {
            throw refused(parser, "nested too deeply");
        }
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            String name = parser.getText();
            throw refused(parser, "*" + name + " is an alias, which is not read here: write the value of &" + name);
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> mapping(parser, at, depth);
            case START_ARRAY -> sequence(parser, at, depth);
            case VALUE_NULL -> null;
            default -> new Scalar(parser.getText(), at);
        };
    }

    private Yaml mapping(JsonParser parser, Mark at, int depth) throws IOException, ConfigException {
        Map<String, Field> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            Mark key = mark(parser.currentTokenLocation());
            String name = parser.currentName();
            parser.nextToken();
            if (fields.put(name, new Field(key, value(parser, depth + 1))) != null) {
                throw new ConfigException(new ConfigProblem(key, name, "is there twice"));
            }
        }
        return new Mapping(fields, at);
    }

    private Yaml sequence(JsonParser parser, Mark at, int depth) throws IOException, ConfigException {
        List<Yaml> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Yaml item = value(parser, depth + 1);
            items.add(item == null ? new Scalar("", mark(parser.currentTokenLocation())) : item);
        }
        return new Sequence(items, at);
    }

    private ConfigException refused(JsonParser parser, String why) {
        return new ConfigException(new ConfigProblem(mark(parser.currentTokenLocation()), "", why));
    }

    private Mark mark(JsonLocation location) {
        return new Mark(file, location.getLineNr(), location.getColumnNr());
    }

    /** Returns the part of the parser's message that says what is wrong, without the position. */
    private static String cause(String text) {
        return text.lines().filter(line -> !line.startsWith(" ")).limit(2).collect(Collectors.joining(", "));
    }
}
