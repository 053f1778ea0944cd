package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.LedgerDocuments.LedgerKeysDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "list", description = "List keys in their order.")
final class LedgerListCommand extends ApiCommand {
    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only keys that begin so.")
    private String prefix = "";

    @Override
    public Integer call() {
        String after = "";
        while (after != null) {
            String answer = client().get("/v1/ledger?limit=1000&prefix=" + Client.escaped(prefix) + "&after="
                    + Client.escaped(after));
            after = show(answer, LedgerKeysDocument.class, LedgerListCommand::print)
                    .next();
        }
        return 0;
    }

    private static void print(LedgerKeysDocument page, PrintWriter out) {
        page.keys().forEach(key -> out.println(LedgerCommand.words(key)));
    }
}
