package io.murmur.sidecar.cli.ledger;

import io.murmur.ledger.backup.LedgerRecovery;
import io.murmur.ledger.node.StoppedMember;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.sidecar.cli.base.Failure;\nimport io.murmur.sidecar.cli.base.Shown;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.ledger.MachineJars;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "recover",
        description = "Write a backup from the surviving data directories of a ledger, and report what may be lost."
                + " It needs no agent, and does not change the directories.")
final class LedgerRecoverCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The backup to write, for `murmur ledger restore`.")
    private Path file = Path.of("");

    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "The data directory of a stopped agent, or its subdirectory `ledger`. Pass all that you have.")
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
        List<StoppedMember> members = new ArrayList<>();
        try {
            for (Path directory : directories.stream().distinct().toList()) {
                members.add(new StoppedMember(directory, directories));
            }
            recover(new LedgerRecovery(
                    members.stream().map(StoppedMember::survivor).toList(), MachineJars.load(jars)));
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            throw new Failure(Failure.MISUSE, RaftHost.describe(e));
        } finally {
            for (StoppedMember member : members) {
                member.close();
            }
        }
    }

    private void recover(LedgerRecovery recovery) {
        if (!allowMissing && !recovery.missing().isEmpty()) {
            throw new Failure(
                    Failure.NO,
                    String.join("; ", recovery.missing())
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
            out.println("  lost: all its keys and its counter, so restore with a margin above every version and token it issued");
        } else {
            out.println("shard " + shard.shard() + ": " + shard.rows() + " keys and records from " + shard.source()
                    + " (usable copies: " + shard.copies() + ")");
            out.println("  may be lost: writes after entry " + shard.index() + " of term " + shard.term()
                    + "; this copy was last written at " + Shown.time(shard.writtenMillis()));
        }
        if (shard.completed() + shard.dropped() > 0) {
            out.println("  open transactions: " + shard.completed() + " completed, " + shard.dropped()
                    + " dropped because no copy shows that they committed");
        }
        shard.warnings().forEach(warning -> out.println("  warning: " + warning));
    }
}
