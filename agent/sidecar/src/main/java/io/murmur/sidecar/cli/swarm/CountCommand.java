package io.murmur.sidecar.cli.swarm;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.PartialOption;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import java.io.PrintWriter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "count",
        description = {
            "Count the live agents in the swarm.",
            "In a hierarchical swarm, also shows the share of agents that have the same entries. Exits with 1 if no count is available, or if it is still partial after 10 s."
        })
public final class CountCommand extends ApiCommand {
    @Option(
            names = "--key",
            paramLabel = "KEY",
            description =
                    "Also count the agents that have this agent's version of a key in the swarm scope, or a later one, with its value. Asks every agent.")
    private String key = "";

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description = "With --key, how long to wait for the agents, from 100ms to 1m (default: 3s).")
    private @Nullable String within;

    @Mixin
    private PartialOption partial = new PartialOption();

    @Override
    public Integer call() throws InterruptedException {
        if (within != null && key.isEmpty()) {
            throw Failure.misuse("--within requires --key");
        }
        String path = "/v1/count" + (key.isEmpty() ? "" : "/" + Client.escaped(key))
                + (within == null ? "" : "?within=" + Client.escaped(within));
        String response = partial.get(path, target -> client().get(target, GatherOptions.timeout(within)));
        warnIfPartial(show(response, CountDocument.class, this::print).coverage());
        return 0;
    }

    private void print(CountDocument count, PrintWriter out) {
        Double share = count.share();
        Double load = count.load();
        Long ageMillis = count.ageMillis();
        out.println((count.partial() ? "at least " : "") + count.live() + " agents"
                + (share == null || load == null || ageMillis == null
                        ? " in this agent's roster"
                        : String.format(
                                Locale.ROOT,
                                " in %s: %.1f %% in sync, load %.1f %%, as of %.1f s ago",
                                Formats.count(count.groups(), "group"),
                                100 * share,
                                100 * load,
                                ageMillis / 1e3)));
        if (!key.isEmpty()) {
            Integer holders = count.holders();
            CoverageDocument coverage = count.coverage();
            String bound = coverage != null && coverage.partial() ? "at least " : "";
            out.println("version " + count.version() + " of " + key + ": "
                    + (holders == null ? "number of copies unknown" : bound + holders + " hold it")
                    + (count.onDemand() == null ? "" : "; few agents store a value of this size"));
        }
        if (count.reach() < count.height()) {
            out.println("the count covers only a unit of level " + count.reach() + " of " + count.height());
        } else if (count.missing() > 0) {
            out.println("the count excludes " + count.missing() + " groups that have not reported yet");
        }
    }
}
