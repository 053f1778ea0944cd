package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.http.Json;
import io.murmur.sidecar.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.voting.DecisionDocuments.VotersDocument;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "found", description = "Tell the swarm its voters. One agent is enough.")
public final class FoundCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "What `murmur ca found` made.")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        EpochDocument named = show(
                client().post("/v1/epoch", content(file)),
                EpochDocument.class,
                (epoch, out) -> out.println(Decided.words(epoch)));
        EpochDocument present = json()
                ? null
                : Json.read(client().get("/v1/voters"), VotersDocument.class).epoch();
        if (present != null && present.number() < named.number()) {
            out().println("they take over once a quorum of the present voters agrees; check with `murmur voters`");
            out().println("if the present voters have lost their quorum for good, start over with a new authority");
        }
        return 0;
    }
}
