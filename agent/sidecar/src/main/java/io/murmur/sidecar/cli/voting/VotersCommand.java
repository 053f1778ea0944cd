package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterChangeDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.feature.voting.FactorDocuments.SupportDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "voters",
        description = "List the voters with their weights and penalties.",
        subcommands = AppointCommand.class)
public final class VotersCommand extends ApiCommand {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the proof of this voter set, for `murmur ca checkpoint`.")
    private @Nullable Path out;

    @Option(
            names = "--support",
            paramLabel = "FILE",
            description = "Collect the voters' support for weight factors instead, for `murmur ca found --support`.")
    private @Nullable Path support;

    @Option(names = "--watch", description = "Print the voters again after each change, until interrupted.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch, exit after N lists.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException {
        if (watch) {
            follow();
            return 0;
        }
        if (support == null) {
            show(client().get("/v1/voters"), VotersDocument.class, VotersCommand::print);
        } else {
            collectSupport(support);
        }
        if (out != null) {
            OutputFile.write(out, client().get("/v1/epoch", TrailDocument.class).voters());
        }
        return 0;
    }

    private void follow() throws IOException {
        if (out != null || support != null) {
            throw Failure.misuse("--watch cannot be combined with --out or --support");
        }
        EventStream.follow(client().stream("/v1/voters/watch", ""), count, (_, data) -> {
            show(data, VotersDocument.class, (known, to) -> {
                print(known, to);
                to.println();
            });
            return true;
        });
    }

    private static void print(VotersDocument known, PrintWriter out) {
        if (known.epoch() == null) {
            out.println("there are no voters yet: see `murmur voters appoint`, or without passports `murmur found`");
            return;
        }
        List<VoterDocument> byName = known.voters().stream()
                .sorted(Comparator.comparing(voter -> name(voter.name())))
                .toList();
        table(byName, known.rule() == null).print(out);
        out.println(VotingText.summary(known.epoch()));
        out.println("the reachable voters hold a quorum: " + yesOrNo(known.hasQuorum()));
        if (known.rule() != null) {
            FactorTable.print(known.rule(), byName, out);
        }
        if (!known.history().isEmpty()) {
            Table history = new Table("TIME", "VOTER", "ID", "WHAT", "STAKE");
            for (VoterChangeDocument change : known.history()) {
                history.row(
                        Formats.time(change.millis()),
                        name(change.name()),
                        change.id(),
                        change.change(),
                        stake(change.stakeBefore()) + " -> " + stake(change.stake()));
            }
            out.println();
            history.print(out);
        }
    }

    /** Under a rule with factors, a table of scores replaces honesty and presence. */
    private static Table table(List<VoterDocument> voters, boolean withConduct) {
        Table table = withConduct
                ? new Table("VOTER", "ID", "WEIGHT", "STAKE", "HONESTY", "PRESENCE", "VOTE", "REACHABLE")
                : new Table("VOTER", "ID", "WEIGHT", "STAKE", "VOTE", "REACHABLE");
        for (VoterDocument voter : voters) {
            List<String> cells = new ArrayList<>(
                    List.of(name(voter.name()), voter.id(), Integer.toString(voter.weight()), stake(voter.stake())));
            if (withConduct) {
                cells.addAll(List.of(voter.honesty() + " %", voter.presence() + " %"));
            }
            cells.addAll(List.of(vote(voter), yesOrNo(voter.reachable())));
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    /** Writes the file even if some agents are missing, since the next voter set may leave them out. */
    private void collectSupport(Path file) {
        SupportDocument found =
                show(client().post("/v1/epoch/support?wait=5s", new byte[0]), SupportDocument.class, (document, to) -> {
                    Table table = new Table("VOTER", "ID", "SUPPORTS FACTORS");
                    document.agents()
                            .forEach(agent -> table.row(name(agent.name()), agent.id(), yesOrNo(agent.supports())));
                    table.print(to);
                });
        OutputFile.write(file, found.support());
        List<String> missing = found.agents().stream()
                .filter(agent -> !agent.supports())
                .map(agent -> name(agent.name()) + " (" + agent.id() + ")")
                .toList();
        if (found.agents().isEmpty()) {
            throw Failure.negative("there are no voters yet, and no agent has loaded a voter's passport");
        }
        if (!missing.isEmpty()) {
            throw Failure.negative("no response from " + String.join(", ", missing) + ": they are down or unreachable");
        }
    }

    private static String yesOrNo(@Nullable Boolean known) {
        return known == null ? "unknown" : known ? "yes" : "no";
    }

    private static String name(@Nullable String name) {
        return name == null ? "-" : Display.line(name);
    }

    private static String stake(double stake) {
        return stake == Math.rint(stake) ? Long.toString((long) stake) : Double.toString(stake);
    }

    private static String vote(VoterDocument voter) {
        Long backMillis = voter.backMillis();
        return voter.revoked() ? "revoked" : backMillis == null ? "yes" : "from " + Formats.time(backMillis);
    }
}
