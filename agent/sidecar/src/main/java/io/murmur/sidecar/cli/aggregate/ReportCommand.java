package io.murmur.sidecar.cli.aggregate;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.ReportedValuesDocument;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "report",
        description = {
            "Report this agent's value for aggregates and for `murmur choose`.",
            "A value lasts until it is replaced or withdrawn, or the agent stops. Without arguments, lists this agent's values."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  murmur report disk 71.5",
            "  murmur report model --text small-7b",
            "  murmur report disk --withdraw"
        })
public final class ReportCommand extends ApiCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The name of the value.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "A number, such as 71.5, -3 or 2e9. It is rounded to six decimal places.")
    private @Nullable String value;

    @Option(names = "--text", description = "Report VALUE as a text, for a distinct count.")
    private boolean text;

    @Option(names = "--withdraw", description = "Stop reporting a value under NAME.")
    private boolean withdraw;

    @Override
    public Integer call() {
        show(send(), ReportedValuesDocument.class, ReportCommand::print);
        return 0;
    }

    private String send() {
        if (name == null && !withdraw && !text) {
            return client().get("/v1/reports");
        }
        if (name == null || withdraw == (value != null)) {
            throw Failure.misuse("expected NAME VALUE, or NAME --withdraw");
        }
        String path = AggregateCommand.path(name) + "/value";
        return value == null
                ? client().delete(path, Map.of())
                : client().put(path + "?text=" + text, value.getBytes(StandardCharsets.UTF_8), Map.of());
    }

    private static void print(ReportedValuesDocument reported, PrintWriter out) {
        Table table = new Table("NAME", "VALUE");
        reported.values()
                .forEach(each -> table.row(
                        each.name(),
                        each.value() == null ? "(a text)" : each.value().toPlainString()));
        table.print(out);
    }
}
