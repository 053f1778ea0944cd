package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.ShardDocument;
import java.io.PrintWriter;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description =
                "Show the shards with their leaders and members. Exits with 0 only if all replicas are caught up.")
final class LedgerStatusCommand extends ApiCommand {
    @Override
    public Integer call() {
        return show(this);
    }

    /** Prints the status, using the options of {@code command}. */
    static int show(ApiCommand command) {
        LedgerStatusDocument status =
                command.show(command.client().get("/v1/ledger-status"), LedgerStatusDocument.class, LedgerStatusCommand::print);
        return status.troubles().isEmpty() ? 0 : Failure.NO;
    }

    private static void print(LedgerStatusDocument status, PrintWriter out) {
        if (!status.ledger().isEmpty()) {
            out.println("ledger " + status.ledger());
            Table table = new Table("SHARD", "LEADER", "MEMBERS", "HERE", "TERM", "COMMITTED", "KEYS", "BYTES");
            for (ShardDocument shard : status.shards()) {
                LongFunction<String> here = number -> shard.part().equals("none") ? "-" : Long.toString(number);
                table.row(
                        Integer.toString(shard.shard()),
                        shard.leader().isEmpty() ? "-" : shard.leader(),
                        String.join(",", shard.members()),
                        shard.part(),
                        here.apply(shard.term()),
                        here.apply(shard.commitIndex()),
                        here.apply(shard.keys()),
                        here.apply(shard.bytes()));
            }
            table.print(out);
        }
        status.troubles().forEach(trouble -> out.println("trouble: " + trouble));
    }
}
