package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeyDocument;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "delete", description = "Delete a key.")
final class LedgerDeleteCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = "--if-version", paramLabel = "N", description = "Only if the key has this version.")
    private @Nullable Long version;

    @Override
    public Integer call() {
        show(
                client().delete(LedgerCommand.path(key), LedgerCommand.expecting(version)),
                LedgerKeyDocument.class,
                (was, out) -> out.println(key + (was.version() == 0 ? " was missing" : " deleted")));
        return 0;
    }
}
