package io.murmur.sidecar.cli.ledger;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "backup", description = "Write all keys, as they are at one moment, to a file with a checksum.")
final class LedgerBackupCommand extends ApiCommand {
    @Parameters(
            paramLabel = "FILE",
            description = "The backup. An existing file is replaced once the new one is complete.")
    private Path file = Path.of("");

    @Option(names = "--verify", description = "Only check an existing FILE, without an agent.")
    private boolean verify;

    @Override
    public Integer call() {
        BackupFile.Description backup = verify
                ? BackupFile.read(file, _ -> {})
                : BackupFile.write(file, this::download).description();
        out().println(json() ? Json.text(backup) : file + (verify ? " is intact: " : " written: ") + backup.words());
        return 0;
    }

    private long download(OutputStream out) throws IOException {
        return client().download("/v1/ledger-backups", out);
    }
}
