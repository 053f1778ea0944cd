package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.ledger.BackupDocuments.ErasedReplicaDocument;
import io.murmur.sidecar.ledger.BackupDocuments.ErasureDocument;
import java.io.PrintWriter;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "erase",
        description = "Remove deleted and overwritten values from the files of all replicas now. Exits with 1 unless"
                + " all confirm.")
final class LedgerEraseCommand extends ApiCommand {
    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait for the replicas, up to 1m (default: ${DEFAULT-VALUE}).")
    private String wait = "1m";

    @Override
    public Integer call() {
        String response = client().post(
                        "/v1/ledger-erasures?deadline=" + Client.escaped(wait), new byte[0], Duration.ofMinutes(2));
        if (!show(response, ErasureDocument.class, LedgerEraseCommand::print).complete()) {
            throw new Failure(Failure.NO, "not every replica has confirmed, so deleted values may still be on a disk");
        }
        return 0;
    }

    private static void print(ErasureDocument erasure, PrintWriter out) {
        Table table = new Table("SHARD", "AGENT", "ERASED");
        for (ErasedReplicaDocument replica : erasure.replicas()) {
            table.row(
                    Integer.toString(replica.shard()),
                    replica.agent().isEmpty() ? "-" : replica.agent(),
                    replica.confirmed() ? "confirmed" : "not confirmed: " + replica.reason());
        }
        table.print(out);
    }
}
