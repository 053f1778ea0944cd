package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Write a consistent, checksummed backup of all keys.")
final class LedgerBackupCommand extends ApiCommand {
    @Parameters(
            paramLabel = "FILE",
            description = "The backup. An existing file is replaced once the new one is complete.")
    private Path file = Path.of("");

    @Option(names = "--verify", description = "Only verify an existing FILE. Needs no agent.")
    private boolean verify;

    @Override
    public Integer call() {
        BackupFile.Description backup = verify
                ? BackupFile.read(file, _ -> {})
                : BackupFile.write(file, this::download).description();
        out().println(json() ? Json.text(backup) : file + (verify ? " is intact: " : " written: ") + backup.summary());
        return 0;
    }

    private long download(OutputStream out) throws IOException {
        return client().download("/v1/ledger-backups", out);
    }
}
