package io.murmur.sidecar.cli.merging;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.merging.MergingDocuments.ValueNamesDocument;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that lists one page. */
public final class PageOptions {
    @Option(names = "--limit", paramLabel = "N", description = "List at most N (default: ${DEFAULT-VALUE}).")
    private int limit = 100;

    @Option(
            names = "--after",
            paramLabel = "NEXT",
            description = "Continue after the last one of the previous page (\"next\" in JSON).")
    private String after = "";

    /** Returns the query, with its question mark. */
    String query() {
        return "?limit=" + limit + (after.isEmpty() ? "" : "&after=" + Client.escaped(after));
    }

    /** Returns whether elements can be the requested page of a value with {@code size} elements. */
    boolean fits(List<String> elements, int size, @Nullable String next) {
        String last = after;
        for (String element : elements) {
            if (Arrays.compareUnsigned(last.getBytes(StandardCharsets.UTF_8), element.getBytes(StandardCharsets.UTF_8))
                    >= 0) {
                return false;
            }
            last = element;
        }
        return next == null ? !after.isEmpty() || size == elements.size() : next.equals(last);
    }

    /** Prints a page of the names of one kind. */
    public int listNames(ApiCommand command, String path) {
        ValueNamesDocument page = command.show(
                command.client().get(path + query()),
                ValueNamesDocument.class,
                (names, out) -> names.names().forEach(out::println));
        command.warnIfMore(page.next());
        return 0;
    }
}
