package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.Documents;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "get", description = "Read a key: never older than the last write that any agent has acknowledged.")
final class LedgerGetCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Option(names = "--raw", description = "Print the value's bytes and nothing else.")
    private boolean raw;

    @Override
    public Integer call() throws IOException {
        String path = LedgerCommand.path(key);
        if (raw) {
            System.out.write(client().bytes(path));
            System.out.flush();
        } else {
            out().println(json() ? client().get(path) : Documents.forPeople(client().bytes(path)));
        }
        return 0;
    }
}
