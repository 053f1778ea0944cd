package io.murmur.sidecar.cli;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "transact", description = "Take several steps at one moment, or none of them.")
final class LedgerTransactCommand extends ApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The transaction in JSON, as the API takes it (default: standard input).")
    private String file = "-";

    @Override
    public Integer call() throws IOException {
        return LedgerCommand.transact(
                this,
                LedgerCommand.input(file),
                (results, out) -> results.forEach(key -> out.println(LedgerCommand.words(key))));
    }
}
