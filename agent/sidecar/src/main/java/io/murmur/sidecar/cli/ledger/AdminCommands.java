package io.murmur.sidecar.cli.ledger;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.LedgerStatusDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.ShardDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.LockDocument;
import io.murmur.sidecar.feature.ledger.LockDocuments.SessionsDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code murmur ledger} that inspect shards, locks and sessions. */
final class AdminCommands {
    private AdminCommands() {}

    @Command(
            name = "status",
            description =
                    "Show the shards with their leaders and members. Exits with 0 only if all replicas are caught up.")
    static final class Status extends ApiCommand {
        @Override
        public Integer call() {
            return show(this);
        }

        /** Prints the status, using the options of {@code command}. */
        static int show(ApiCommand command) {
            LedgerStatusDocument status =
                    command.show(command.client().get("/v1/ledger-status"), LedgerStatusDocument.class, Status::print);
            return status.troubles().isEmpty() ? 0 : Failure.NEGATIVE;
        }

        private static void print(LedgerStatusDocument status, PrintWriter out) {
            if (!status.ledger().isEmpty()) {
                out.println("ledger " + status.ledger());
                Table table = new Table("SHARD", "LEADER", "MEMBERS", "HERE", "TERM", "COMMITTED", "KEYS", "BYTES");
                for (ShardDocument shard : status.shards()) {
                    LongFunction<String> here = number -> shard.part().equals("none") ? "-" : Long.toString(number);
                    table.row(
                            Integer.toString(shard.shard()),
                            shard.leader().isEmpty() ? "-" : shard.leader(),
                            String.join(",", shard.members()),
                            shard.part(),
                            here.apply(shard.term()),
                            here.apply(shard.commitIndex()),
                            here.apply(shard.keys()),
                            here.apply(shard.bytes()));
                }
                table.print(out);
            }
            status.troubles().forEach(trouble -> out.println("trouble: " + trouble));
        }
    }

    @Command(name = "holders", description = "Show the holders of a lock or leader key. Exits with 1 if it has none.")
    static final class Holders extends ApiCommand {
        @Parameters(paramLabel = "NAME")
        private String name = "";

        @Option(names = "--watch", description = "Print the holders, and then each change, until interrupted.")
        private boolean watch;

        @Override
        public Integer call() throws IOException {
            if (watch) {
                return LocksCommand.watch(this, "lock=" + Client.escaped(name), Long.MAX_VALUE);
            }
            LockDocument lock =
                    show(client().get("/v1/locks/" + Client.escaped(name)), LockDocument.class, Holders::print);
            return lock.holders().isEmpty() ? Failure.NEGATIVE : 0;
        }

        private static void print(LockDocument lock, PrintWriter out) {
            Table table = new Table("SESSION", "AGENT", "TOKEN", "VALUE");
            lock.holders()
                    .forEach(holder ->
                            table.row(holder.session(), holder.owner(), Long.toString(holder.token()), holder.value()));
            table.print(out);
            if (lock.waiting() > 0) {
                out.println(lock.waiting() + " waiting");
            }
        }
    }

    @Command(name = "sessions", description = "List the open sessions.")
    static final class Sessions extends ApiCommand {
        @Option(
                names = "--end",
                paramLabel = "SESSION",
                description =
                        "Revoke this session first. A lock held by `murmur lock` is released once its command has stopped or its TTL has expired.")
        private @Nullable String revoked;

        @Option(
                names = "--force",
                description = "With --end: release the locks immediately, even if their holder is still running.")
        private boolean force;

        @Override
        public Integer call() {
            if (force && revoked == null) {
                throw Failure.misuse("--force needs --end");
            }
            if (revoked != null) {
                client().delete("/v1/sessions/" + Client.escaped(revoked) + (force ? "?force=true" : ""), Map.of());
            }
            show(client().get("/v1/sessions"), SessionsDocument.class, Sessions::print);
            return 0;
        }

        private static void print(SessionsDocument all, PrintWriter out) {
            Table table = new Table("SESSION", "AGENT", "TTL");
            all.sessions()
                    .forEach(one -> table.row(
                            one.session(), one.owner(), new ConfigDuration(one.ttlMillis() * 1_000_000).toString()));
            table.print(out);
        }
    }
}
