package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.voting.DecisionDocuments.TrailDocument;
import io.murmur.sidecar.voting.DecisionDocuments.VoterChangeDocument;
import io.murmur.sidecar.voting.DecisionDocuments.VoterDocument;
import io.murmur.sidecar.voting.DecisionDocuments.VotersDocument;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "voters", description = "List the voters with their weights and penalties.")
public final class VotersCommand extends ApiCommand {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the proof of this voter set, for `murmur ca checkpoint`.")
    private @Nullable Path out;

    @Override
    public Integer call() {
        show(client().get("/v1/voters"), VotersDocument.class, VotersCommand::print);
        if (out != null) {
            OutputFile.write(
                    out,
                    Json.read(client().get("/v1/epoch"), TrailDocument.class).voters());
        }
        return 0;
    }

    private static void print(VotersDocument known, PrintWriter out) {
        if (known.epoch() == null) {
            out.println("there are no voters yet: see `murmur found`");
            return;
        }
        Table table = new Table("VOTER", "ID", "WEIGHT", "STAKE", "HONESTY", "PRESENCE", "VOTE", "REACHABLE");
        List<VoterDocument> byName = known.voters().stream()
                .sorted(Comparator.comparing(voter -> name(voter.name())))
                .toList();
        for (VoterDocument voter : byName) {
            table.row(
                    name(voter.name()),
                    voter.id(),
                    Integer.toString(voter.weight()),
                    stake(voter.stake()),
                    voter.honesty() + " %",
                    voter.presence() + " %",
                    vote(voter),
                    yesOrNo(voter.reachable()));
        }
        table.print(out);
        out.println(VotingText.summary(known.epoch()));
        out.println("the reachable voters hold a quorum: " + yesOrNo(known.hasQuorum()));
        if (!known.history().isEmpty()) {
            Table history = new Table("TIME", "VOTER", "ID", "WHAT", "STAKE");
            for (VoterChangeDocument change : known.history()) {
                history.row(
                        Display.time(change.millis()),
                        name(change.name()),
                        change.id(),
                        change.change(),
                        stake(change.stakeBefore()) + " -> " + stake(change.stake()));
            }
            out.println();
            history.print(out);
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
        return voter.revoked() ? "revoked" : backMillis == null ? "yes" : "from " + Display.time(backMillis);
    }
}
