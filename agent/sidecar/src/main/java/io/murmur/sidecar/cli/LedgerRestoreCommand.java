package io.murmur.sidecar.cli;

import io.murmur.ledger.backup.BackupFrame;
import io.murmur.ledger.backup.LedgerRestore;
import io.murmur.sidecar.api.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.api.BackupDocuments.RestoreRequestDocument;
import io.murmur.sidecar.api.Json;
import io.murmur.sidecar.api.LedgerDocuments.LedgerStatusDocument;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore", description = "Load a backup into a running ledger, which serves no keys meanwhile.")
final class LedgerRestoreCommand extends ApiCommand {
    private static final String PATH = "/v1/ledger-restores";
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);

    @Parameters(paramLabel = "FILE", description = "The file that `backup` or `recover` wrote.")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "Drop the keys of a ledger that is in use.")
    private boolean replace;

    @Option(
            names = "--margin",
            paramLabel = "N",
            description = "Raise versions and fencing tokens by this much. It must exceed the number of writes and lock"
                    + " requests since the backup (default: ${DEFAULT-VALUE}).")
    private long margin = 1_000_000_000;

    /** What {@code --json} prints. */
    record Restored(BackupFile.Description backup, long margin, long version) {}

    @Override
    public Integer call() {
        Client client = client();
        BackupFile.Description backup = BackupFile.read(file, _ -> {});
        RestoreDocument begun = begin(client, backup);
        String path = PATH + "/" + begun.restore();
        try {
            BackupFile.Description sent = BackupFile.read(
                    file, rows -> client.post(path + "/rows", BackupFrame.FORMAT.encode(rows), STEP_TIMEOUT));
            if (!sent.equals(backup)) {
                throw new Failure(Failure.NO, file + " has changed meanwhile");
            }
            client.post(path + "/finish", new byte[0], STEP_TIMEOUT);
        } catch (Failure e) {
            throw new Failure(
                    e.code(),
                    "the restore is unfinished, and the ledger serves no keys until you run it again with --replace: "
                            + e.getMessage());
        }
        if (json()) {
            out().println(Json.text(new Restored(backup, margin, begun.version())));
        } else {
            out().println("restored " + backup.words());
            out().println("raised by a margin of " + margin + ": every key has version " + begun.version()
                    + ", and new versions and fencing tokens are higher");
        }
        return 0;
    }

    private RestoreDocument begin(Client client, BackupFile.Description backup) {
        LedgerStatusDocument status = Json.read(client.get("/v1/ledger-status"), LedgerStatusDocument.class);
        if (status.shards().isEmpty()) {
            throw new Failure(Failure.UNREACHABLE, String.join("; ", status.troubles()));
        }
        long[] bytes = new long[status.shards().size()];
        BackupFile.read(file, frame -> LedgerRestore.weigh(frame.rows(), bytes));
        var request = new RestoreRequestDocument(
                backup.counter(), margin, Arrays.stream(bytes).boxed().toList(), replace);
        try {
            return Json.read(client.post(PATH, Json.bytes(request), STEP_TIMEOUT), RestoreDocument.class);
        } catch (Failure e) {
            throw e.is("in-use") ? new Failure(e.code(), e.getMessage() + "; --replace drops its keys") : e;
        }
    }
}
