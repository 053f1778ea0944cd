package io.murmur.schema.render;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files generated from the registry: the reference, the dashboards, the rules and the Java constants. */
public final class GeneratedFiles {
    private static final Path TEMPLATES = Path.of("telemetry-schema/templates/registry");
    private static final List<String> TARGETS = List.of("docs", "rules", "dashboards");
    private static final String JAVA_FOLDER = "telemetry-schema/signals/generated/io/murmur/schema/";

    private GeneratedFiles() {}

    /**
     * Renders all files.
     *
     * @param root the checkout that contains the templates
     * @param document a {@link ResolvedDocument}
     */
    public static List<Rendered> render(Path root, JsonNode document) throws IOException {
        List<Rendered> documents = new ArrayList<>();
        for (String target : TARGETS) {
            documents.addAll(render(root, target, document));
        }
        for (Rendered source : render(root, "java", document)) {
            documents.add(new Rendered(JAVA_FOLDER + source.name(), source.text()));
        }
        return documents;
    }

    private static List<Rendered> render(Path root, String target, JsonNode document) throws IOException {
        return new Renderer(TemplateFolder.read(root.resolve(TEMPLATES).resolve(target))).render(document);
    }
}
