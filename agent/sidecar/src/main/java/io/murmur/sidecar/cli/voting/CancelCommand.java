package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.voting.DecisionDocuments.QuestionDocument;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "cancel", description = "Take back a question that the agent asked.")
public final class CancelCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "The id of the question, or its unique beginning.")
    private String id = "";

    @Override
    public Integer call() {
        show(
                client().delete("/v1/questions/" + Client.escaped(id), Map.of()),
                QuestionDocument.class,
                (question, out) -> out.println(
                        "taken back, and soon cancelled unless a quorum has answered: " + Decided.text(question)));
        return 0;
    }
}
