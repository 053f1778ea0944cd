package io.murmur.sidecar.cli.kv;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.kv.EntryDocuments.EntriesDocument;
import io.murmur.sidecar.kv.EntryDocuments.EntryDocument;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "list", description = "List the entries of a scope in the order of their keys.")
public final class ListCommand extends ApiCommand {
    private static final int VALUE_SHOWN_MAX = 60;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys that begin so. Name it again for others.")
    private List<String> prefixes = List.of();

    @Option(names = "--limit", paramLabel = "N", description = "Entries at most (default: ${DEFAULT-VALUE}).")
    private int limit = 100;

    @Option(names = "--after", paramLabel = "NEXT", description = "Go on after a page, by its \"next\".")
    private String after = "";

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private WritersOptions writers = new WritersOptions();

    @Override
    public Integer call() {
        String path = "/v1/entries?limit=" + limit + "&" + scoped.parameter() + writers.parameter()
                + Client.repeated("prefix", prefixes)
                + (after.isEmpty() ? "" : "&after=" + Client.escaped(after));
        show(client().get(path), EntriesDocument.class, this::print);
        return 0;
    }

    private void print(EntriesDocument page, PrintWriter out) {
        WriterNames names = new WriterNames(client());
        boolean someAreOwned = page.entries().stream().anyMatch(entry -> entry.writers() != null);
        Table table = someAreOwned
                ? new Table("KEY", "VALUE", "SCOPE", "WRITTEN", "OWNER", "ONLY BY")
                : new Table("KEY", "VALUE", "SCOPE", "WRITTEN", "OWNER");
        for (EntryDocument entry : page.entries()) {
            List<String> only = entry.writers();
            table.row(
                    entry.label(),
                    shortened(entry.content()),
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

    private static String shortened(String value) {
        String line = ControlCharacters.escape(value);
        return line.length() <= VALUE_SHOWN_MAX ? line : line.substring(0, VALUE_SHOWN_MAX - 1) + "…";
    }
}
