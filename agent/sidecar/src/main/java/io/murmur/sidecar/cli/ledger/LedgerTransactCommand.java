package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.ledger.LedgerDocuments.TransactionDocument;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "transact", description = "Apply several steps atomically.")
final class LedgerTransactCommand extends ApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The transaction in JSON, as the API accepts it (default: standard input).")
    private String file = "-";

    @Override
    public Integer call() {
        InputFile input = new InputFile(file);
        String text = input.text();
        var _ = InputFile.parse(input, text, TransactionDocument.class); // Validated here, because the agent's error could not name the file.
        return LedgerCommand.transact(
                this,
                text.getBytes(StandardCharsets.UTF_8),
                (results, out) -> results.forEach(key -> out.println(LedgerCommand.words(key))));
    }
}
