package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.kv.EntryDocuments.ConvergenceDocument;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "convergence", description = "Estimate how far the swarm agrees on a key, from gossip alone.")
public final class ConvergenceCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Mixin
    private ScopeOption scoped = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Override
    public Integer call() {
        String answer =
                client().get("/v1/convergence/" + Client.escaped(key) + "?" + scoped.parameter() + writers.parameter());
        show(
                answer,
                ConvergenceDocument.class,
                (found, out) -> out.println(String.format(
                        Locale.ROOT,
                        "%.0f %% of the swarm, from %d peers; written %.1f s ago",
                        100 * found.share(),
                        found.samples(),
                        found.ageMillis() / 1e3)));
        return 0;
    }
}
