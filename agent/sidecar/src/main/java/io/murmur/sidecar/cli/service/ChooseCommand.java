package io.murmur.sidecar.cli.service;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.TagText;
import io.murmur.sidecar.service.ChoiceDocuments.ChosenAgentsDocument;
import io.murmur.sidecar.service.ChoiceDocuments.ChosenDocument;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "choose",
        description = "Choose the best agents for a task. Ends with 1 if there are fewer than wanted.")
public final class ChooseCommand extends ApiCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "COUNT", description = "How many (default: 1).")
    private int count = 1;

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            description = "load, latency or both with a comma between; load:3,latency gives weights.")
    private @Nullable String by;

    @Option(names = "--spread", paramLabel = "zone", description = "As far from each other as can be, by their zones.")
    private @Nullable String spread;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only agents of this zone, and of those within it.")
    private @Nullable String zone;

    @Option(
            names = "--where",
            paramLabel = "TAG",
            description = "Only agents with such a tag: role=worker, or role!=worker.")
    private List<String> where = new ArrayList<>();

    @Option(names = "--task", paramLabel = "NAME", description = "What they are for. Other tasks get other agents.")
    private @Nullable String task;

    @Override
    public Integer call() {
        String path = "/v1/choose?count=" + count + parameter("by", by) + parameter("spread", spread)
                + parameter("zone", zone) + parameter("task", task) + TagText.parameters(where);
        ChosenAgentsDocument choice = show(client().get(path), ChosenAgentsDocument.class, ChooseCommand::print);
        return choice.agents().size() < count ? Failure.NO : 0;
    }

    private static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + Client.escaped(value);
    }

    private static void print(ChosenAgentsDocument choice, PrintWriter out) {
        Table table = new Table("NAME", "ZONE", "ID", "ADDRESS", "SCORE", "WHY");
        for (ChosenDocument agent : choice.agents()) {
            String why = agent.why().stream()
                    .map(score -> score.by() + " " + number(score.score()))
                    .collect(Collectors.joining(", "));
            table.row(
                    agent.name(),
                    agent.zone(),
                    agent.id(),
                    agent.address(),
                    agent.why().isEmpty() ? "" : number(agent.score()),
                    why.isEmpty() ? "by lot" : why);
        }
        table.print(out);
        out.println(choice.agents().size() + " of " + choice.of() + " agents");
    }

    private static String number(double score) {
        return String.format(Locale.ROOT, "%.2f", score);
    }
}
