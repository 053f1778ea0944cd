package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeyDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionResultDocument;
import java.awt.Shape;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "ledger",
        description = "Read, write and administer strongly consistent keys. Without a subcommand, show the status.",
        subcommands = {
            LedgerPutCommand.class,
            LedgerGetCommand.class,
            LedgerCasCommand.class,
            LedgerDeleteCommand.class,
            LedgerAddCommand.class,
            LedgerListCommand.class,
            LedgerWatchCommand.class,
            LedgerTransactCommand.class,
            LedgerHoldersCommand.class,
            LedgerSessionsCommand.class,
            LedgerProofCommand.class,
            LedgerVerifyCommand.class,
            LedgerStatusCommand.class,
            LedgerBackupCommand.class,
            LedgerRestoreCommand.class,
            LedgerRecoverCommand.class,
            LedgerEraseCommand.class
        })
public final class LedgerCommand extends ApiCommand {
    @Override
    public Integer call() {
        return LedgerStatusCommand.show(this);
    }

    static String path(String key) {
        return "/v1/ledger/" + Client.escaped(key);
    }

    static Map<String, String> expecting(@Nullable Long version) {
        return version == null ? Map.of() : Map.of("If-Match", "\"" + version + "\"");
    }

    /** Formats a key as one human-readable line. */
    static String words(LedgerKeyDocument key) {
        if (key.value() != null || key.valueBase64() != null) {
            return key.key() + " = " + Documents.printer(key.bytes());
        }
        return key.key() + (key.version() == 0 ? " is missing" : ", version " + key.version());
    }

    static void written(LedgerKeyDocument key, PrintWriter out) {
        out.println(key.key() + " written, version " + key.version());
    }

    /** Sends a transaction and prints its results. Fails if it is rejected. */
    static int transact(ApiCommand command, byte[] body, Shape<List<LedgerKeyDocument>> printer) {
        TransactionResultDocument result =
                command.show(command.client().post("/v1/ledger", body), TransactionResultDocument.class, (response, out) -> {
                    if (response.committed()) {
                        printer.print(response.results(), out);
                    }
                });
        if (!result.committed()) {
            throw new Failure(Failure.NO, "nothing was changed: " + result.reason());
        }
        return 0;
    }
}
