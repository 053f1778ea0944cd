package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", description = "Read a key. The result reflects every acknowledged write.")
final class LedgerGetCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = "--raw", description = "Print the value's bytes and nothing else.")
    private boolean raw;

    @Override
    public Integer call() {
        String path = LedgerCommand.path(key);
        if (raw) {
            out().printRaw(client().bytes(path));
        } else if (json()) {
            out().println(client().get(path));
        } else {
            out().printValue(client().bytes(path));
        }
        return 0;
    }
}
