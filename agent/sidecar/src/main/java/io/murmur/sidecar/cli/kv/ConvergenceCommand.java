package io.murmur.sidecar.cli.kv;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.kv.EntryDocuments.ConvergenceDocument;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "convergence",
        description = {
            "Estimate how far a write has spread.",
            "In a tree of up to 1,024 agents, all are asked. Otherwise the estimate comes from the gossip that this agent has already received, and covers its group. For a large value, only agents that store its bytes count."
        })
public final class ConvergenceCommand extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = "The key that was written.")
    private String key = "";

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private OwnerOptions writers = new OwnerOptions();

    @Option(names = "--group", description = "Estimate for this agent's group only, without asking other groups.")
    private boolean group;

    @Override
    public Integer call() {
        String parameters = scope.parameter() + writers.parameter() + (group ? "&group=true" : "");
        String response = client().get("/v1/convergence/" + Client.escaped(key) + "?" + parameters);
        ConvergenceDocument document =
                show(response, ConvergenceDocument.class, (found, out) -> out.println(format(found)));
        warnIfPartial(document.coverage());
        return 0;
    }

    private static String format(ConvergenceDocument found) {
        CoverageDocument coverage = found.coverage();
        String whom = "the swarm";
        if (coverage != null && coverage.coversGroupOnly()) {
            whom = "this agent's group of " + coverage.agents();
        } else if (coverage != null && coverage.partial()) {
            whom = "part of the swarm";
        }
        return String.format(
                Locale.ROOT,
                "%.0f %% of %s, from %d %s; written %.1f s ago%s",
                100 * found.share(),
                whom,
                found.samples(),
                coverage != null && coverage.groups() > 1 ? "agents in " + coverage.groups() + " groups" : "peers",
                found.ageMillis() / 1e3,
                found.onDemand() == null ? "" : "; few agents store a value of this size");
    }
}
