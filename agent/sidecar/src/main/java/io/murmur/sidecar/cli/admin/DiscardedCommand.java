package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.kv.DiscardedDocuments.DiscardedDocument;
import io.murmur.sidecar.feature.kv.DiscardedDocuments.DiscardedResultDocument;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "discarded",
        description = {
            "List, restore or drop the values that an agent discarded after a long absence.",
            "The swarm lacked them, usually because they were deleted meanwhile. Restoring them undoes those deletions."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur discarded --restore --prefix config/", "  murmur discarded --drop"})
public final class DiscardedCommand extends ApiCommand {
    private static final Duration RESTORE_WAIT = Duration.ofMinutes(10);

    @Option(names = "--restore", description = "Restore the values throughout the swarm.")
    private boolean restore;

    @Option(names = "--drop", description = "Drop the values for good.")
    private boolean drop;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only values whose names have this prefix.")
    private String prefix = "";

    @Option(names = "--limit", paramLabel = "N", description = "List at most N values (default: 100).")
    private @Nullable Integer limit;

    @Override
    public Integer call() {
        if ((restore && drop) || ((restore || drop) && limit != null)) {
            throw Failure.misuse("give only one of --restore, --drop and --limit");
        }
        String query = "?prefix=" + Client.escaped(prefix);
        if (!restore && !drop) {
            show(
                    client().get("/v1/discarded" + query + (limit == null ? "" : "&limit=" + limit)),
                    DiscardedDocument.class,
                    this::print);
            return 0;
        }
        String response = restore
                ? client().post("/v1/discarded/restore" + query, new byte[0], RESTORE_WAIT)
                : client().delete("/v1/discarded" + query, Map.of());
        int failed = show(
                        response,
                        DiscardedResultDocument.class,
                        (result, out) -> out.println(result.done() + (restore ? " restored" : " dropped")))
                .failed();
        if (failed > 0) {
            throw Failure.negative(
                    failed
                            + " could not be restored, and stay saved: the agent is full, or they belong to a counter that is in use again");
        }
        return 0;
    }

    private void print(DiscardedDocument discarded, PrintWriter out) {
        Table table = new Table("NAME", "KIND", "SCOPE", "WRITTEN", "SAVED UNTIL");
        discarded
                .values()
                .forEach(value -> table.row(
                        value.name(),
                        value.kind(),
                        value.scope(),
                        Formats.time(value.writtenMillis()),
                        Formats.time(value.untilMillis())));
        table.print(out);
        if (discarded.total() > discarded.values().size()) {
            warn("there are " + discarded.total() + " in all; use --limit or --prefix");
        }
    }
}
