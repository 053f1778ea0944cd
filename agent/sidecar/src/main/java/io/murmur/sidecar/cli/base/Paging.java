package io.murmur.sidecar.cli.base;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that ask for one page of a list that is otherwise printed whole. */
public final class Paging {
    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "List one page of at most N, up to 1000, in a fixed order.")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "List the page that follows this cursor.")
    private @Nullable String after;

    public boolean isSet() {
        return limit != null || after != null;
    }

    /** Returns the query parameters, each with a leading ampersand. */
    public String parameters() {
        return (limit == null ? "" : "&limit=" + limit) + (after == null ? "" : "&after=" + Client.escaped(after));
    }
}
