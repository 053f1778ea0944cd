package io.murmur.sidecar.cli.ledger;

import io.murmur.config.ConfigDuration;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.ledger.LockDocuments.SessionsDocument;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "sessions", description = "List the open sessions.")
final class LedgerSessionsCommand extends ApiCommand {
    @Option(
            names = "--end",
            paramLabel = "SESSION",
            description =
                    "Revoke this session first. A lock held by `murmur lock` is released once its command has stopped or its TTL has expired.")
    private @Nullable String revoked;

    @Option(names = "--force", description = "With --end: release the locks immediately, even if their holder is still running.")
    private boolean force;

    @Override
    public Integer call() {
        if (force && revoked == null) {
            throw new Failure(Failure.MISUSE, "--force needs --end");
        }
        if (revoked != null) {
            client().delete("/v1/sessions/" + Client.escaped(revoked) + (force ? "?force=true" : ""), Map.of());
        }
        show(client().get("/v1/sessions"), SessionsDocument.class, LedgerSessionsCommand::print);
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
