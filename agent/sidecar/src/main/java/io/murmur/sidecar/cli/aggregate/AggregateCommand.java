package io.murmur.sidecar.cli.aggregate;

import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.MissingOption;
import io.murmur.sidecar.cli.base.PartialOption;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateFiguresDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregatesDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.QuantileDocument;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck.Finding;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the swarm's aggregates. Its subcommands define, read and verify them. */
@Command(
        name = "aggregate",
        description = {
            "Compute figures of all agents from the values that they report.",
            "Without a command, lists the aggregates."
        },
        subcommands = {
            AggregateCommand.Define.class,
            AggregateCommand.Delete.class,
            AggregateCommand.ListAll.class,
            AggregateCommand.Get.class,
            AggregateCommand.Watch.class,
            VerifyAggregate.class
        })
public final class AggregateCommand extends ApiCommand {
    private static final String NAME = "The name under which agents report.";
    private static final String DEFAULT_QUANTILES = "0.5,0.9,0.95,0.99";
    private static final String QUANTILES =
            "The quantiles of a histogram, as fractions (default: " + DEFAULT_QUANTILES + ").";

    @Override
    public Integer call() {
        return list(this);
    }

    private static int list(ApiCommand command) {
        command.show(command.client().get("/v1/aggregates"), AggregatesDocument.class, (all, out) -> {
            Table table = new Table("NAME", "WITH", "PUBLISH");
            all.aggregates().forEach(each -> table.row(each.name(), each.shape(), each.publish() ? "yes" : "no"));
            table.print(out);
        });
        return 0;
    }

    static String path(String name) {
        return "/v1/aggregates/" + Client.escaped(name);
    }

    @Command(
            name = "define",
            description = {
                "Define an aggregate, or change its definition.",
                "Every aggregate of numbers has count, sum, mean, minimum and maximum."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  murmur aggregate define disk --with histogram --publish",
                "  murmur aggregate define queue --with top:5"
            })
    static final class Define extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = NAME)
        private String name = "";

        @Option(
                names = "--with",
                paramLabel = "WHAT",
                description = "Also compute top:K, histogram or distinct. With text, count the distinct texts instead.")
        private @Nullable String with;

        @Option(
                names = "--publish",
                description = "In a tree, keep the figures in an entry, so that reading them costs no gather.")
        private boolean publish;

        @Override
        public Integer call() {
            show(
                    client().put(
                                    path(name) + "?publish=" + publish + Client.parameter("with", with),
                                    new byte[0],
                                    Map.of()),
                    AggregateDefinitionDocument.class,
                    (defined, out) -> out.println("defined " + defined.name()));
            return 0;
        }
    }

    @Command(name = "delete", description = "Delete the definition of an aggregate. Agents keep their values.")
    static final class Delete extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = NAME)
        private String name = "";

        @Mixin
        private MissingOption missing = new MissingOption();

        @Override
        public Integer call() {
            return missing.run(
                    this,
                    () -> show(
                            client().delete(path(name), Map.of()),
                            AggregateDefinitionDocument.class,
                            (deleted, out) -> out.println("deleted " + deleted.name())));
        }
    }

    @Command(name = "list", description = "List the definitions of the aggregates.")
    static final class ListAll extends ApiCommand {
        @Override
        public Integer call() {
            return list(this);
        }
    }

    @Command(
            name = "get",
            description =
                    "Show the figures of an aggregate over all live agents. Exits with 1 if they are still partial after 10 s.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  murmur aggregate get disk --quantiles 0.5,0.999",
                "  murmur aggregate get disk --proof --json > disk.json"
            })
    static final class Get extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = NAME)
        private String name = "";

        @Option(names = "--quantiles", paramLabel = "LIST", description = QUANTILES)
        private @Nullable String quantiles;

        @Option(names = "--fresh", description = "Gather the figures even if they are published.")
        private boolean fresh;

        @Option(
                names = "--proof",
                description =
                        "Get and verify a proof that this agent's value is part of the figures. Exits with 1 if it is invalid.")
        private boolean proof;

        @Option(
                names = "--agent",
                paramLabel = "AGENT",
                description = "Prove the value of the agent with this name or id instead. Implies --proof.")
        private @Nullable String agent;

        @Mixin
        private GatherOptions gather = new GatherOptions();

        @Mixin
        private PartialOption partial = new PartialOption();

        @Override
        public Integer call() throws InterruptedException {
            String path = path(name) + "?fresh=" + fresh + "&proof=" + proof + Client.parameter("agent", agent)
                    + Client.parameter("quantiles", quantiles);
            String response = partial.get(path, target -> gather.get(client(), target));
            AggregateDocument aggregate = proof || agent != null
                    ? showVerified(Json.read(response, AggregateDocument.class))
                    : show(response, AggregateDocument.class, AggregateText::print);
            warnIfPartial(aggregate.coverage());
            return 0;
        }

        private AggregateDocument showVerified(AggregateDocument aggregate) {
            Finding finding = AggregateProofCheck.check(aggregate).requireName(name);
            String fault = finding.verified() ? mismatch(aggregate, finding.agent()) : finding.reason();
            if (fault != null) {
                throw Failure.negative("NOT PROVED: " + fault);
            }
            if (json()) {
                out().println(Json.text(aggregate)); // the response itself may have unknown or repeated fields
                warn("not verified: " + String.join(", ", AggregateProofCheck.UNSIGNED));
            } else {
                AggregateText.printVerified(aggregate, finding, out());
            }
            if (agent != null && GatherParameters.id(agent).isEmpty()) {
                warn("names are not signed: check that " + agent + " has the id " + finding.agent());
            }
            return aggregate;
        }

        /** Returns how a valid proof differs from the request, or null. */
        private @Nullable String mismatch(AggregateDocument aggregate, @Nullable String proven) {
            if (agent != null
                    && (proven == null
                            || (GatherParameters.id(agent).isPresent() && !agent.equalsIgnoreCase(proven)))) {
                return "the proof is not of the value of " + agent;
            }
            AggregateFiguresDocument figures = Objects.requireNonNull(aggregate.figures());
            List<QuantileDocument> returned = figures.quantiles();
            boolean requested = returned == null
                    || figures.count() == 0
                    || Stream.of(Objects.requireNonNullElse(quantiles, DEFAULT_QUANTILES)
                                    .split(",", -1))
                            .map(Double::valueOf)
                            .toList()
                            .equals(returned.stream()
                                    .map(QuantileDocument::quantile)
                                    .toList());
            return requested ? null : "the agent returned other quantiles";
        }
    }

    @Command(
            name = "watch",
            description =
                    "Print the figures of an aggregate, and again after each change, until interrupted. Skips partial ones.")
    static final class Watch extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = NAME)
        private String name = "";

        @Option(names = "--quantiles", paramLabel = "LIST", description = QUANTILES)
        private @Nullable String quantiles;

        @Option(names = "--count", paramLabel = "N", description = "Exit after N lines.")
        private long count = Long.MAX_VALUE;

        @Mixin
        private PartialOption partial = new PartialOption();

        @Override
        public Integer call() throws IOException {
            String path = path(name) + "/watch"
                    + Client.parameter("quantiles", quantiles).replace('&', '?');
            EventStream.follow(client().stream(partial.addTo(path), ""), count, (_, data) -> {
                warnIfPartial(show(data, AggregateDocument.class, AggregateText::printLine)
                        .coverage());
                return true;
            });
            return 0;
        }
    }
}
