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
                    "End this session first. A lock of `murmur lock` passes on once its command has stopped or its ttl has run out.")
    private @Nullable String ended;

    @Option(names = "--force", description = "With --end: release the locks at once, even if their holder still runs.")
    private boolean force;

    @Override
    public Integer call() {
        if (force && ended == null) {
            throw new Failure(Failure.MISUSE, "--force needs --end");
        }
        if (ended != null) {
            client().delete("/v1/sessions/" + Client.escaped(ended) + (force ? "?force=true" : ""), Map.of());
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
