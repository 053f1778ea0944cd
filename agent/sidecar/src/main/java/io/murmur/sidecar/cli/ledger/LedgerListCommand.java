package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeysDocument;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "list", description = "List keys in sorted order.")
final class LedgerListCommand extends ApiCommand {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys with this prefix.")
    private String prefix = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private @Nullable String snapshot = "new";

    @Override
    public Integer call() {
        String first = client().get(path(""));
        if (Json.read(first, LedgerKeysDocument.class).next() == null) {
            show(first, LedgerKeysDocument.class, LedgerListCommand::print);
            return 0;
        }
        for (String after = ""; after != null; ) {
            LedgerKeysDocument page = show(page(after), LedgerKeysDocument.class, LedgerListCommand::print);
            snapshot = page.snapshot();
            after = page.next();
        }
        return 0;
    }

    /** Continues without the snapshot if it is unavailable: the agent is older, or the snapshot has expired. */
    private String page(String after) {
        if (snapshot != null) {
            try {
                return client().get(path(after) + "&snapshot=" + snapshot);
            } catch (Failure e) {
                spec.commandLine().getErr().println("murmur: the pages are not from one snapshot: " + e.getMessage());
            }
        }
        return client().get(path(after));
    }

    private String path(String after) {
        return "/v1/ledger?limit=1000&prefix=" + Client.escaped(prefix) + "&after=" + Client.escaped(after);
    }

    private static void print(LedgerKeysDocument page, PrintWriter out) {
        page.keys().forEach(key -> out.println(LedgerCommand.words(key)));
    }
}
