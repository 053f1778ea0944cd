package io.murmur.sidecar.cli.ledger;

import io.murmur.ledger.backup.BackupFrame;
import io.murmur.ledger.backup.LedgerRestore;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.ledger.BackupDocuments.RestoreRequestDocument;
import io.murmur.sidecar.ledger.LedgerDocuments.LedgerStatusDocument;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore", description = "Load a backup into a running ledger, which serves no keys until the restore finishes.")
final class LedgerRestoreCommand extends ApiCommand {
    private static final String PATH = "/v1/ledger-restores";
    private static final int FRAMES_IN_FLIGHT = 4;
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

    /** The output of {@code --json}. */
    record Restored(BackupFile.Description backup, long margin, long version) {}

    @Override
    public Integer call() {
        Client client = client();
        long[] shardBytes = new long[shards(client)];
        BackupFile.Description backup = BackupFile.read(file, frame -> LedgerRestore.weigh(frame.rows(), shardBytes));
        RestoreDocument started = start(client, backup, shardBytes);
        String path = PATH + "/" + started.restore();
        try {
            if (!upload(client, path + "/rows").equals(backup)) {
                throw new Failure(Failure.NO, file + " changed during the restore");
            }
            client.post(path + "/finish", new byte[0], STEP_TIMEOUT);
        } catch (Failure e) {
            throw new Failure(
                    e.code(),
                    "the restore is unfinished, and the ledger serves no keys until you run it again with --replace: "
                            + e.getMessage());
        }
        if (json()) {
            out().println(Json.text(new Restored(backup, margin, started.version())));
        } else {
            out().println("restored " + backup.summary());
            out().println("raised by a margin of " + margin + ": every key has version " + started.version()
                    + ", and new versions and fencing tokens are higher");
        }
        return 0;
    }

    private static int shards(Client client) {
        LedgerStatusDocument status = Json.read(client.get("/v1/ledger-status"), LedgerStatusDocument.class);
        if (status.shards().isEmpty()) {
            throw new Failure(Failure.UNREACHABLE, String.join("; ", status.troubles()));
        }
        return status.shards().size();
    }

    /** Keeps a few frames in flight, so that reading, replicating and syncing overlap. */
    private BackupFile.Description upload(Client client, String path) {
        Deque<CompletableFuture<String>> pending = new ArrayDeque<>();
        try {
            BackupFile.Description sent = BackupFile.read(file, rows -> {
                if (pending.size() == FRAMES_IN_FLIGHT) {
                    pending.remove().join();
                }
                byte[] frame = BackupFrame.FORMAT.encode(rows);
                pending.add(CompletableFuture.supplyAsync(
                        () -> client.post(path, frame, STEP_TIMEOUT), Thread::startVirtualThread));
            });
            pending.forEach(CompletableFuture::join);
            return sent;
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
    }

    private RestoreDocument start(Client client, BackupFile.Description backup, long[] bytes) {
        var request = new RestoreRequestDocument(
                backup.counter(), margin, Arrays.stream(bytes).boxed().toList(), replace);
        try {
            return Json.read(client.post(PATH, Json.bytes(request), STEP_TIMEOUT), RestoreDocument.class);
        } catch (Failure e) {
            throw e.is("in-use") ? new Failure(e.code(), e.getMessage() + "; --replace drops its keys") : e;
        }
    }
}
