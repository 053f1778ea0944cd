package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Paging;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.LocksDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.PermitDocument;
import io.murmur.sidecar.feature.watch.WatchDocuments.ResetDocument;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "locks", description = "List the held locks, or watch their holders.")
final class LocksCommand extends ApiCommand {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only locks with this prefix.")
    private String prefix = "";

    @Option(
            names = "--watch",
            description = "Print the held locks, and then each change. Exits with 3 if the agent is cut off.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch, exit after N lines.")
    private long count = Long.MAX_VALUE;

    @Mixin
    private Paging paging = new Paging();

    @Override
    public Integer call() throws IOException {
        String selection = "prefix=" + Client.escaped(prefix);
        if (watch && paging.isSet()) {
            throw Failure.misuse("--watch cannot be used with --limit or --after");
        }
        if (watch) {
            return watch(this, selection, count);
        }
        Table table = new Table("LOCK", "SESSION", "AGENT", "TOKEN", "VALUE");
        String next = "";
        do {
            String page = paging.isSet() ? paging.parameters() : "&limit=1000&after=" + Client.escaped(next);
            next = show(
                            client().get("/v1/locks?" + selection + page),
                            LocksDocument.class,
                            (locks, _) -> locks.locks().forEach(lock -> addRows(table, lock)))
                    .next();
        } while (next != null && !paging.isSet());
        if (!json()) {
            table.print(out());
        }
        warnIfMore(next);
        return 0;
    }

    private static void addRows(Table table, LockDocument lock) {
        for (PermitDocument holder : lock.holders()) {
            table.row(lock.lock(), holder.session(), holder.owner(), Long.toString(holder.token()), holder.value());
        }
    }

    /** Prints one line for each state of the locks that a query string selects. */
    static int watch(ApiCommand command, String selection, long count) throws IOException {
        EventStream.follow(command.client().stream("/v1/locks-watch?" + selection, ""), count, (event, data) -> {
            if (event.equals("unavailable")) {
                throw new Failure(
                        Failure.UNREACHABLE,
                        "the watch is cut off: "
                                + Json.read(data, ResetDocument.class).reason());
            }
            if (!event.equals("lock")) {
                return false;
            }
            command.show(data, LockDocument.class, (lock, out) -> out.println(Display.line(describe(lock))));
            return true;
        });
        return 0;
    }

    private static String describe(LockDocument lock) {
        return lock.holders().isEmpty()
                ? lock.lock() + " is free"
                : lock.holders().stream()
                        .map(holder -> holder.owner() + " (token " + holder.token()
                                + (holder.value().isEmpty() ? "" : ", " + holder.value()) + ")")
                        .collect(Collectors.joining(", ", lock.lock() + " is held at ", ""));
    }
}
