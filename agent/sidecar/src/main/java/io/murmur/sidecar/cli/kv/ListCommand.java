package io.murmur.sidecar.cli.kv;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.feature.kv.EntryDocuments.EntryDocument;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description = "List the entries of a scope in key order.",
        footerHeading = "%nExamples:%n",
        footer = "  murmur list --prefix config/ --limit 20")
public final class ListCommand extends ApiCommand {
    private static final int VALUE_WIDTH_MAX = 60;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix. Repeatable.")
    private List<String> prefixes = List.of();

    @Option(names = "--limit", paramLabel = "N", description = "List at most N entries (default: ${DEFAULT-VALUE}).")
    private int limit = 100;

    @Option(
            names = "--after",
            paramLabel = "NEXT",
            description = "Continue from the cursor that the previous page returned (\"next\" in JSON).")
    private String after = "";

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries?limit=" + limit + "&" + scope.parameter() + writers.parameter()
                + Client.repeated("prefix", prefixes)
                + (after.isEmpty() ? "" : "&after=" + Client.escaped(after));
        show(client().get(path), EntriesDocument.class, this::print);
        return 0;
    }

    private void print(EntriesDocument page, PrintWriter out) {
        WriterNames names = new WriterNames(client());
        names.lookUp(page.entries().stream()
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.owner()),
                        Stream.ofNullable(entry.writers()).flatMap(List::stream))));
        boolean anyOwned = page.entries().stream().anyMatch(entry -> entry.writers() != null);
        Table table = anyOwned
                ? new Table("KEY", "VALUE", "SCOPE", "WRITTEN", "OWNER", "ONLY BY")
                : new Table("KEY", "VALUE", "SCOPE", "WRITTEN", "OWNER");
        for (EntryDocument entry : page.entries()) {
            List<String> only = entry.writers();
            table.row(
                    entry.label(),
                    truncate(entry.content()),
                    entry.scope(),
                    Instant.ofEpochMilli(entry.writtenMillis()).toString(),
                    names.of(List.of(entry.owner())),
                    only == null ? "" : names.of(only));
        }
        table.print(out);
        if (page.next() != null) {
            out.println("more: --after " + page.next());
        }
    }

    private static String truncate(String value) {
        String line = ControlCharacters.escape(value);
        return line.length() <= VALUE_WIDTH_MAX ? line : line.substring(0, VALUE_WIDTH_MAX - 1) + "…";
    }
}
