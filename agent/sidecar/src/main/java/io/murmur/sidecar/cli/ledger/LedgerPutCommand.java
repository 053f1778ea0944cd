package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerKeyDocument;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "put", description = "Write a key. On success, a quorum has stored it.")
final class LedgerPutCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value as text. See also --file.")
    private @Nullable String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from a file; - for standard input.")
    private @Nullable String file;

    @Option(
            names = "--if-version",
            paramLabel = "N",
            description = "Only if the key has this version; 0 if it must be missing.")
    private @Nullable Long version;

    @Override
    public Integer call() {
        if ((value == null) == (file == null)) {
            throw new Failure(Failure.MISUSE, "put needs either a VALUE or --file");
        }
        byte[] bytes =
                value == null ? new InputFile(String.valueOf(file)).bytes() : value.getBytes(StandardCharsets.UTF_8);
        show(
                client().put(LedgerCommand.path(key), bytes, LedgerCommand.expecting(version)),
                LedgerKeyDocument.class,
                LedgerCommand::written);
        return 0;
    }
}
