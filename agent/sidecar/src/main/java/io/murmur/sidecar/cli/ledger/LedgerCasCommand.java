package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.LedgerDocuments.StepDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionDocument;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "cas", description = "Compare and set: write a key only if it has the expected value.")
final class LedgerCasCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", paramLabel = "EXPECTED")
    private String expected = "";

    @Parameters(index = "2", paramLabel = "VALUE")
    private String value = "";

    @Override
    public Integer call() {
        byte[] body = Json.bytes(new TransactionDocument(List.of(step("expect", expected), step("put", value))));
        return LedgerCommand.transact(this, body, (results, out) -> LedgerCommand.written(results.getLast(), out));
    }

    private StepDocument step(String op, String text) {
        return new StepDocument(op, key, text, null, null, null, null, null);
    }
}
