package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.AgentFilter;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenAgentsDocument;
import io.murmur.sidecar.feature.service.ChoiceDocuments.ChosenDocument;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "choose",
        description = {
            "Pick the best agents of the swarm for a task.",
            "Every agent makes the same choice, unless it warns that its answer is partial or the swarm is changing. Exits with 1 if fewer than COUNT agents match."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur choose 5 --by load,latency --spread zone --where role=worker",
            "  murmur choose 3 --by disk:2,queue:low",
            "  murmur choose --task nightly-report"
        })
public final class ChooseCommand extends ApiCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "COUNT",
            description = "The number of agents to pick (default: 1).")
    private int count = 1;

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            description =
                    "Rank agents by up to eight criteria: load, latency or reported numbers. Each is NAME[:WEIGHT], and a reported number may end with :high (the default), :low or :WORST..BEST.")
    private @Nullable String by;

    @Option(
            names = "--spread",
            paramLabel = "zone",
            description = "Spread the chosen agents across zones as widely as possible.")
    private @Nullable String spread;

    @Mixin
    private AgentFilter filter = new AgentFilter();

    @Option(
            names = "--task",
            paramLabel = "NAME",
            description = "The task's name. It breaks ties, so that different tasks get different agents.")
    private @Nullable String task;

    @Mixin
    private GatherOptions gather = new GatherOptions();

    @Override
    public Integer call() {
        String path = "/v1/choose?count=" + count + Client.parameter("by", by) + Client.parameter("spread", spread)
                + Client.parameter("task", task) + filter.parameters();
        ChosenAgentsDocument choice =
                show(gather.get(client(), path), ChosenAgentsDocument.class, ChooseCommand::print);
        warnIfPartial(choice.coverage());
        return choice.agents().size() < count ? Failure.NEGATIVE : 0;
    }

    private static void print(ChosenAgentsDocument choice, PrintWriter out) {
        Table table = new Table("NAME", "ZONE", "ID", "ADDRESS", "SCORE", "WHY");
        for (ChosenDocument agent : choice.agents()) {
            String why = agent.why().stream()
                    .map(score -> score.by() + " " + number(score.score())
                            + (score.value() == null ? "" : " (" + score.value() + ")"))
                    .collect(Collectors.joining(", "));
            table.row(
                    agent.name(),
                    agent.zone(),
                    agent.id(),
                    agent.address(),
                    agent.why().isEmpty() ? "" : number(agent.score()),
                    why.isEmpty() ? "tie-break" : why);
        }
        table.print(out);
        out.println(choice.agents().size() + " of " + choice.of() + " agents");
    }

    private static String number(double score) {
        return String.format(Locale.ROOT, "%.2f", score);
    }
}
