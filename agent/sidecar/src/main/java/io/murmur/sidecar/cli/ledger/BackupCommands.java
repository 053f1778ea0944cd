package io.murmur.sidecar.cli.ledger;

import io.murmur.config.text.Formats;
import io.murmur.ledger.backup.BackupFrame;
import io.murmur.ledger.backup.LedgerRecovery;
import io.murmur.ledger.backup.LedgerRestore;
import io.murmur.ledger.node.StoppedMember;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.cli.base.LedgerJar;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.ledger.BackupDocuments.ErasedReplicaDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.ErasureDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreDocument;
import io.murmur.sidecar.feature.ledger.BackupDocuments.RestoreRequestDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.feature.ledger.MachineJars;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommands of {@code murmur ledger} that back up, restore, recover and erase data. */
final class BackupCommands {
    private BackupCommands() {}

    @Command(name = "backup", description = "Write a consistent, checksummed backup of all keys.")
    static final class Backup extends ApiCommand {
        @Parameters(
                paramLabel = "FILE",
                description = "The backup. An existing file is replaced once the new one is complete.")
        private Path file = Path.of("");

        @Option(names = "--verify", description = "Only verify an existing FILE. Needs no agent.")
        private boolean verify;

        @Override
        public Integer call() throws IOException {
            BackupFile.Description backup =
                    verify ? verify() : BackupFile.write(file, this::download).description();
            out().println(
                            json()
                                    ? Json.text(backup)
                                    : file + (verify ? " is intact: " : " written: ") + backup.summary());
            return 0;
        }

        private BackupFile.Description verify() throws IOException {
            InputFile input = new InputFile(file.toString());
            try (FileChannel content = BackupFile.open(input)) {
                return BackupFile.read(input, content, _ -> {});
            }
        }

        private long download(OutputStream out) throws IOException {
            return client().download("/v1/ledger-backups", out);
        }
    }

    @Command(
            name = "restore",
            description = "Load a backup into a running ledger, which serves no keys until the restore finishes.")
    static final class Restore extends ApiCommand {
        private static final String PATH = "/v1/ledger-restores";
        private static final int FRAMES_IN_FLIGHT = 4;
        private static final Duration STEP_TIMEOUT = Duration.ofMinutes(1);

        @Parameters(
                paramLabel = "FILE",
                description = "The file that `backup` or `recover` wrote, or - for standard input.")
        private Path file = Path.of("");

        @Option(names = "--replace", description = "Drop the keys of a ledger that is in use.")
        private boolean replace;

        @Option(
                names = "--margin",
                paramLabel = "N",
                description =
                        "Raise versions and fencing tokens by this much. It must exceed the number of writes and lock"
                                + " requests since the backup (default: ${DEFAULT-VALUE}).")
        private long margin = 1_000_000_000;

        /** The output of {@code --json}. */
        record Restored(BackupFile.Description backup, long margin, long version) {}

        @Override
        public Integer call() throws IOException {
            InputFile input = new InputFile(file.toString());
            try (FileChannel content = BackupFile.open(input)) {
                return restore(input, content);
            }
        }

        /** Reads the backup twice: to check it before any key is dropped, and to upload it. */
        private int restore(InputFile input, FileChannel content) {
            Client client = client();
            long[] shardBytes = new long[shards(client)];
            BackupFile.Description backup =
                    BackupFile.read(input, content, frame -> LedgerRestore.weigh(frame.rows(), shardBytes));
            RestoreDocument started = start(client, backup, shardBytes);
            String path = PATH + "/" + started.restore();
            try {
                if (!upload(input, content, client, path + "/rows").equals(backup)) {
                    throw Failure.negative(file + " changed during the restore");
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
            LedgerStatusDocument status = client.get("/v1/ledger-status", LedgerStatusDocument.class);
            if (status.shards().isEmpty()) {
                throw new Failure(Failure.UNREACHABLE, String.join("; ", status.troubles()));
            }
            return status.shards().size();
        }

        /** Keeps a few frames in flight, so that reading, replicating and syncing overlap. */
        private BackupFile.Description upload(InputFile input, FileChannel content, Client client, String path) {
            Deque<CompletableFuture<String>> pending = new ArrayDeque<>();
            try {
                BackupFile.Description sent = BackupFile.read(input, content, rows -> {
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

    @Command(
            name = "recover",
            description = "Write a backup from the surviving data directories of a ledger, and report what may be lost."
                    + " It needs no agent, and does not change the directories.")
    static final class Recover implements Callable<Integer> {
        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Parameters(paramLabel = "FILE", description = "The backup to write, for `murmur ledger restore`.")
        private Path file = Path.of("");

        @Option(
                names = "--from",
                paramLabel = "DIR",
                required = true,
                description =
                        "The data directory of a stopped agent, or its subdirectory `ledger`. Pass all that you have.")
        private List<Path> directories = List.of();

        @Option(names = "--machine", paramLabel = "JAR", description = "A jar from `ledger.machines`. May be repeated.")
        private List<String> jars = List.of();

        @Option(names = "--allow-missing", description = "Write the backup even if a shard has no usable copy.")
        private boolean allowMissing;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        /** The output of {@code --json}. */
        record Recovered(BackupFile.Description backup, List<LedgerRecovery.ShardReport> shards) {}

        @Override
        public Integer call() throws IOException {
            LedgerJar.require();
            List<StoppedMember> members = new ArrayList<>();
            try {
                for (Path directory : directories.stream().distinct().toList()) {
                    members.add(new StoppedMember(directory, directories));
                }
                recover(new LedgerRecovery(
                        members.stream().map(StoppedMember::survivor).toList(), MachineJars.load(jars)));
                return 0;
            } catch (IOException | IllegalArgumentException e) {
                throw Failure.misuse(RaftHost.describe(e));
            } finally {
                for (StoppedMember member : members) {
                    member.close();
                }
            }
        }

        private void recover(LedgerRecovery recovery) {
            if (!allowMissing && !recovery.missing().isEmpty()) {
                throw Failure.negative(String.join("; ", recovery.missing())
                        + ": pass more directories with --from, or give up those keys with --allow-missing");
            }
            var written = BackupFile.write(file, recovery::write);
            PrintWriter out = spec.commandLine().getOut();
            if (json) {
                out.println(Json.text(new Recovered(written.description(), written.result())));
                return;
            }
            written.result().forEach(shard -> print(shard, out));
            if (written.result().size() > 1) {
                out.println(
                        "Shards may end at different times, so a recent cross-shard transaction may be only partly recovered.");
            }
            out.println("Sessions and locks are not recovered.");
            out.println(file + " written: " + written.description().summary());
        }

        private static void print(LedgerRecovery.ShardReport shard, PrintWriter out) {
            if (shard.source().isEmpty()) {
                out.println("shard " + shard.shard() + ": no usable copy");
                out.println(
                        "  lost: all its keys and its counter, so restore with a margin above every version and token it issued");
            } else {
                out.println("shard " + shard.shard() + ": " + shard.rows() + " keys and records from " + shard.source()
                        + " (usable copies: " + shard.copies() + ")");
                out.println("  may be lost: writes after entry " + shard.index() + " of term " + shard.term()
                        + "; this copy was last written at " + Formats.time(shard.writtenMillis()));
            }
            if (shard.completed() + shard.dropped() > 0) {
                out.println("  open transactions: " + shard.completed() + " completed, " + shard.dropped()
                        + " dropped because no copy shows that they committed");
            }
            shard.warnings().forEach(warning -> out.println("  warning: " + warning));
        }
    }

    @Command(
            name = "erase",
            description =
                    "Remove deleted and overwritten values from the files of all replicas now. Exits with 1 unless"
                            + " all confirm.")
    static final class Erase extends ApiCommand {
        @Option(
                names = "--wait",
                paramLabel = "TIME",
                description = "How long to wait for the replicas, up to 1m (default: ${DEFAULT-VALUE}).")
        private String wait = "1m";

        @Override
        public Integer call() {
            String response = client().post(
                            "/v1/ledger-erasures?deadline=" + Client.escaped(wait), new byte[0], Duration.ofMinutes(2));
            if (!show(response, ErasureDocument.class, Erase::print).complete()) {
                throw Failure.negative("not every replica has confirmed, so deleted values may still be on a disk");
            }
            return 0;
        }

        private static void print(ErasureDocument erasure, PrintWriter out) {
            Table table = new Table("SHARD", "AGENT", "ERASED");
            for (ErasedReplicaDocument replica : erasure.replicas()) {
                table.row(
                        Integer.toString(replica.shard()),
                        replica.agentName().isEmpty() ? "-" : replica.agentName(),
                        replica.confirmed() ? "confirmed" : "not confirmed: " + replica.reason());
            }
            table.print(out);
        }
    }
}
