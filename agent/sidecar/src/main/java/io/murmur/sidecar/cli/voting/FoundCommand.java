package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.VotersDocument;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "found", description = "Publish a signed voter set to the swarm, through any one agent.")
public final class FoundCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The output of `murmur ca found`.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        EpochDocument published = show(
                client().post("/v1/epoch", content(file)),
                EpochDocument.class,
                (epoch, out) -> out.println(VotingText.summary(epoch)));
        EpochDocument current =
                json() ? null : client().get("/v1/voters", VotersDocument.class).epoch();
        if (current != null && current.number() < published.number()) {
            out().println("they take over once a quorum of the current voters agrees; check with `murmur voters`");
            out().println("if the current voters have permanently lost their quorum, start over with a new authority");
        }
        return 0;
    }
}
