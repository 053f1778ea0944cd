package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.StepDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionDocument;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Add to a counter, and print the sum. A missing key counts as 0.")
final class LedgerAddCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "AMOUNT", description = "An integer (default: 1).")
    private long amount = 1;

    @Override
    public Integer call() {
        StepDocument step = new StepDocument("add", key, null, null, null, null, amount, null);
        return LedgerCommand.transact(
                this,
                Json.bytes(new TransactionDocument(List.of(step))),
                (results, out) -> out.println(results.getLast().value()));
    }
}
