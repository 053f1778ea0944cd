package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.kv.EntryDocuments.ConvergenceDocument;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "convergence",
        description = {
            "Estimate how far a write has spread.",
            "The estimate comes from the gossip that this agent has already received."
        })
public final class ConvergenceCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = "The key that was written.")
    private String key = "";

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Override
    public Integer call() {
        String response =
                client().get("/v1/convergence/" + Client.escaped(key) + "?" + scope.parameter() + writers.parameter());
        show(
                response,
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
