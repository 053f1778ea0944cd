package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "cancel", description = "Cancel a question that this agent asked.")
public final class CancelCommand extends ApiCommand {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "The id of the question or census, or a unique prefix of it.")
    private String id = "";

    @Override
    public Integer call() {
        CensusClient censuses = new CensusClient(this);
        if (censuses.knows(id)) {
            censuses.cancel(id);
            return 0;
        }
        show(
                client().delete("/v1/questions/" + Client.escaped(id), Map.of()),
                QuestionDocument.class,
                (question, out) -> out.println(
                        "withdrawn, and cancelled soon unless a quorum has answered: " + VotingText.text(question)));
        return 0;
    }
}
