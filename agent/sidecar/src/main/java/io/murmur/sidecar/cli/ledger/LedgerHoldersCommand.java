package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.ledger.LockDocuments.LockDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "holders", description = "Show the holders of a lock or leader key. Exits with 1 if it has none.")
final class LedgerHoldersCommand extends ApiCommand {
    @Parameters(paramLabel = "NAME")
    private String name = "";

    @Override
    public Integer call() {
        LockDocument lock = show(
                client().get("/v1/locks/" + Client.escaped(name)), LockDocument.class, LedgerHoldersCommand::print);
        return lock.holders().isEmpty() ? Failure.NO : 0;
    }

    private static void print(LockDocument lock, PrintWriter out) {
        Table table = new Table("SESSION", "AGENT", "TOKEN", "VALUE");
        lock.holders()
                .forEach(holder ->
                        table.row(holder.session(), holder.owner(), Long.toString(holder.token()), holder.value()));
        table.print(out);
        if (lock.waiting() > 0) {
            out.println(lock.waiting() + " waiting");
        }
    }
}
