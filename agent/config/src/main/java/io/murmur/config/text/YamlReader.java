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
import io.murmur.config.text.Yaml.Null;
import io.murmur.config.text.Yaml.Scalar;
import io.murmur.config.text.Yaml.Sequence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.scanner.ScannerException;

/** Parses one YAML document into a {@link Yaml} tree. Duplicate keys and further documents are errors. */
public final class YamlReader {
    /** The maximum nesting depth. No setting or scenario key is nested deeper. */
    private static final int DEPTH_MAX = 8;

    /** The YAML parser's time grows with the square of a line's length. */
    private static final int LINE_LENGTH_MAX = 128 << 10;

    private static final String MERGE_KEY = "<<";

    private final String file;
    private final boolean resolvesAliases;
    private final Map<String, Yaml> anchors = new HashMap<>();

    /** Creates a reader that rejects aliases. Errors refer to the document as {@code file}. */
    public YamlReader(String file) {
        this(file, false);
    }

    private YamlReader(String file, boolean resolvesAliases) {
        this.file = file;
        this.resolvesAliases = resolvesAliases;
    }

    /** Creates a reader for scenarios. It resolves aliases and {@code <<}, and rejects even an empty second document. */
    public static YamlReader withAliases(String file) {
        return new YamlReader(file, true);
    }

    /** Parses YAML. An empty document is an empty mapping. */
    public Yaml read(String text) throws ConfigException {
        return text.isBlank() ? new Mapping(Map.of(), new Mark(file, 1, 1)) : read(new YAMLFactory(), "YAML", text);
    }

    /** Parses JSON, and falls back to YAML. The YAML parser alone rejects some valid JSON, such as tab indentation. */
    public Yaml readJson(String text) throws ConfigException {
        try {
            return read(new JsonFactory(), "JSON", text);
        } catch (ConfigException notJson) {
            return read(new YAMLFactory(), "JSON", text);
        }
    }

    private Yaml read(JsonFactory format, String formatName, String text) throws ConfigException {
        if (format instanceof YAMLFactory && text.lines().anyMatch(line -> line.length() > LINE_LENGTH_MAX)) {
            throw error(
                    new Mark(file, 0, 0),
                    "",
                    "not " + formatName + ", or a line has over " + LINE_LENGTH_MAX + " characters");
        }
        try (JsonParser parser = format.createParser(text)) {
            Yaml document = parser.nextToken() == null ? new Null(mark(parser)) : node(parser, "", 0);
            for (JsonToken more = parser.nextToken(); more != null; more = parser.nextToken()) {
                if (more != JsonToken.VALUE_NULL || resolvesAliases) {
                    throw error(mark(parser), "", "a second document starts here, but only one is allowed");
                }
            }
            return document instanceof Null ? new Mapping(Map.of(), document.at()) : document;
        } catch (JsonProcessingException e) {
            throw error(mark(e), "", "not " + formatName + ": " + withoutPosition(e.getOriginalMessage()));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read from a string", e);
        }
    }

    private Yaml node(JsonParser parser, String path, int depth) throws IOException, ConfigException {
        Mark at = mark(parser);
        if (depth > DEPTH_MAX) {
            throw error(at, "", "nested too deeply");
        }
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            return resolve(parser.getText(), at, path);
        }
        Object anchor = parser.getObjectId();
        Yaml node = switch (parser.currentToken()) {
            case START_OBJECT -> mapping(parser, at, path, depth);
            case START_ARRAY -> sequence(parser, at, path, depth);
            case VALUE_NULL -> new Null(at);
            default -> new Scalar(parser.getText(), at);
        };
        if (anchor != null) {
            anchors.put(anchor.toString(), node);
        }
        return node;
    }

    private Yaml resolve(String alias, Mark at, String path) throws ConfigException {
        if (!resolvesAliases) {
            throw error(at, "", "*" + alias + " is an alias, which is not supported: write the value of &" + alias);
        }
        Yaml node = anchors.get(alias);
        if (node == null) {
            throw error(at, path, "expected an anchor &" + alias + " before this alias");
        }
        return node;
    }

    private Yaml mapping(JsonParser parser, Mark at, String path, int depth) throws IOException, ConfigException {
        Map<String, Field> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            Mark key = mark(parser);
            String name = parser.currentName();
            parser.nextToken();
            if (fields.put(name, new Field(key, node(parser, childPath(path, name), depth + 1))) != null) {
                throw error(key, name, "duplicate key");
            }
        }
        Field merge = resolvesAliases ? fields.remove(MERGE_KEY) : null;
        if (merge != null) {
            if (!(merge.value() instanceof Mapping merged)) {
                throw error(merge.at(), childPath(path, MERGE_KEY), "expected an alias of keys with values");
            }
            merged.fields().forEach(fields::putIfAbsent); // the mapping's own keys take precedence
        }
        return new Mapping(fields, at);
    }

    private Yaml sequence(JsonParser parser, Mark at, String path, int depth) throws IOException, ConfigException {
        List<Yaml> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Yaml item = node(parser, path + "[" + items.size() + "]", depth + 1);
            items.add(item instanceof Null ? new Scalar("", item.at()) : item);
        }
        return new Sequence(items, at);
    }

    /** Returns the dotted path of a key in the mapping at {@code path}, which is empty for the root. */
    public static String childPath(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private static ConfigException error(Mark at, String path, String message) {
        return new ConfigException(new ConfigProblem(at, path, message));
    }

    private Mark mark(JsonParser parser) {
        return mark(parser.currentTokenLocation());
    }

    /** Jackson locates a syntax error at the last valid token, which can be lines before its cause. */
    private Mark mark(JsonProcessingException error) {
        if (error.getCause() instanceof MarkedYAMLException yaml) {
            // A quote that is never closed is a problem only at the end of the file, so name where the token starts.
            boolean isInToken = yaml instanceof ScannerException && yaml.getContextMark() != null;
            var at = isInToken ? yaml.getContextMark() : yaml.getProblemMark();
            return new Mark(file, at.getLine() + 1, at.getColumn() + 1);
        }
        return error.getLocation() == null ? new Mark(file, 0, 0) : mark(error.getLocation());
    }

    private Mark mark(JsonLocation location) {
        return new Mark(file, location.getLineNr(), location.getColumnNr());
    }

    /** Drops the indented lines of a parser message, which repeat the position and quote the input. */
    private static String withoutPosition(String message) {
        return message.lines().filter(line -> !line.startsWith(" ")).limit(2).collect(Collectors.joining(", "));
    }
}
