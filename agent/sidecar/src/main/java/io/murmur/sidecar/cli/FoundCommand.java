package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.api.DecisionDocuments.VotersDocument;
import io.murmur.sidecar.api.Json;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "found", description = "Tell the swarm its voters. One agent is enough.")
final class FoundCommand extends ApiCommand {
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
