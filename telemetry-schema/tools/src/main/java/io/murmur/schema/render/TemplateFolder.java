package io.murmur.schema.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A directory of templates and its {@code weaver.yaml}. It supports only the settings that our templates use, and
 * rejects the rest.
 *
 * @param params available to every filter as {@code $name}, unless a template overrides them
 */
public record TemplateFolder(
        Path folder, WhitespaceControl whitespaceControl, Map<String, JsonNode> params, List<Template> templates) {
    private static final String CONFIG = "weaver.yaml";
    /** Enough for a shared filter, but too few for a large alias expansion. */
    private static final int ALIASES_MAX = 100;

    /** Controls which whitespace around template blocks is removed. */
    public record WhitespaceControl(boolean trimBlocks, boolean lstripBlocks, boolean keepTrailingNewline) {}

    /** Whether a template is rendered once, or once per item. */
    public enum ApplicationMode {
        SINGLE,
        EACH
    }

    /**
     * One template.
     *
     * @param template its file
     * @param filter a jq filter whose result the template sees as {@code ctx}
     * @param fileName a template for the output's name; null for the template's own name without its suffix
     * @param params extend or override those of the directory
     */
    public record Template(
            String template,
            String filter,
            ApplicationMode applicationMode,
            @Nullable String fileName,
            Map<String, JsonNode> params) {}

    /** The raw contents of {@code weaver.yaml}. */
    private record Config(
            @Nullable WhitespaceControl whitespaceControl,
            @Nullable Map<String, JsonNode> params,
            @Nullable List<Entry> templates) {}

    private record Entry(
            @Nullable String template,
            @Nullable String filter,
            @Nullable ApplicationMode applicationMode,
            @Nullable String fileName,
            @Nullable Map<String, JsonNode> params) {}

    /**
     * Reads a directory.
     *
     * @throws InvalidTemplates if its {@code weaver.yaml} has unsupported settings
     */
    public static TemplateFolder read(Path folder) throws IOException {
        Path file = folder.resolve(CONFIG);
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(ALIASES_MAX);
        try {
            // Templates share a filter through aliases, which Jackson's YAML parser does not resolve.
            Object yaml = new Yaml(new SafeConstructor(options)).load(Files.readString(file));
            Config config = JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .enable(com.fasterxml.jackson.databind.MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                    .build()
                    .convertValue(yaml, Config.class);
            if (config == null || config.templates() == null || config.whitespaceControl() == null) {
                throw new InvalidTemplates(file + ": 'templates' or 'whitespace_control' is missing");
            }
            return new TemplateFolder(
                    folder,
                    config.whitespaceControl(),
                    config.params() == null ? Map.of() : config.params(),
                    config.templates().stream().map(entry -> entry(file, entry)).toList());
        } catch (YAMLException e) {
            throw new InvalidTemplates(file + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            String message = e.getCause() instanceof JsonProcessingException json
                    ? json.getOriginalMessage()
                    : String.valueOf(e.getMessage());
            throw new InvalidTemplates(file + ": " + message);
        }
    }

    private static Template entry(Path file, Entry entry) {
        if (entry.template() == null || entry.filter() == null || entry.applicationMode() == null) {
            throw new InvalidTemplates(file + ": a template lacks 'template', 'filter' or 'application_mode'");
        }
        return new Template(
                entry.template(),
                entry.filter(),
                entry.applicationMode(),
                entry.fileName(),
                entry.params() == null ? Map.of() : entry.params());
    }

    /** Returns the variables of a template's filter. As in Weaver, {@code $params} contains them all. */
    Map<String, JsonNode> paramsOf(Template template) {
        Map<String, JsonNode> all = new HashMap<>(params);
        all.putAll(template.params());
        return all;
    }
}
