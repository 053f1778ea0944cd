package io.murmur.sidecar.cli.merging;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.merging.MergingDocuments.ValueNamesDocument;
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
