package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.CommandGroup;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusesDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.RollDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.RollRequestDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "census",
        description = "Request a place on the roll, and follow censuses. To open one: murmur propose --census",
        subcommands = {CensusCommand.Request.class, CensusCommand.ListAll.class, CensusCommand.Watch.class})
public final class CensusCommand extends CommandGroup {

    @Command(
            name = "request",
            description = "Print this agent's request for a place on the roll, for `murmur ca roll`.")
    static final class Request extends ApiCommand {
        @Override
        public Integer call() {
            show(
                    client().get("/v1/census/request"),
                    RollRequestDocument.class,
                    (document, out) -> document.request().lines().forEach(out::println));
            return 0;
        }
    }

    @Command(name = "list", description = "List the open censuses and recent results.")
    static final class ListAll extends ApiCommand {
        @Override
        public Integer call() {
            show(client().get("/v1/censuses"), CensusesDocument.class, ListAll::print);
            return 0;
        }

        private static void print(CensusesDocument known, PrintWriter out) {
            CensusClient.print(known.censuses(), out);
            RollDocument roll = known.roll();
            if (roll != null) {
                out.println("this agent asks roll " + roll.root() + ": " + roll.quorum() + " of a weight of "
                        + roll.weight() + " decide");
            }
        }
    }

    @Command(name = "watch", description = "Print the censuses, and then each one that changes, until interrupted.")
    static final class Watch extends ApiCommand {
        @Option(
                names = "--count",
                paramLabel = "N",
                description = "Exit after N updates, of which the first is the current state.")
        private long count = Long.MAX_VALUE;

        private List<String> last = List.of();

        @Override
        public Integer call() throws IOException {
            EventStream.follow(client().stream("/v1/census/watch", ""), count, (_, data) -> {
                show(data, CensusesDocument.class, this::printChanged);
                return true;
            });
            return 0;
        }

        private static String ownPart(CensusDocument census) {
            return census.answer() == null
                    ? ""
                    : "; this agent answered " + Display.line(census.answer())
                            + (census.counted() ? ", which is counted" : "");
        }

        private void printChanged(CensusesDocument known, PrintWriter out) {
            List<String> lines = known.censuses().reversed().stream()
                    .map(census -> VotingText.shortId(census.id()) + "  " + CensusClient.line(census) + ownPart(census))
                    .toList();
            lines.stream().filter(line -> !last.contains(line)).forEach(out::println);
            last = lines;
        }
    }
}
