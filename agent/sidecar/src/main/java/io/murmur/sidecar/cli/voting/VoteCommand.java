package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AnswerDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "vote", description = "Answer a question on behalf of this agent. The answer is final.")
public final class VoteCommand extends ApiCommand {
    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "The id of the question or census, or a unique prefix of it.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "CHOICE", description = "The name or the number of a choice.")
    private String choice = "";

    @Override
    public Integer call() {
        byte[] answer = Json.bytes(new AnswerDocument(choice));
        CensusClient censuses = new CensusClient(this);
        if (censuses.knows(id)) {
            censuses.vote(id, answer);
            return 0;
        }
        String path = "/v1/questions/" + Client.escaped(id) + "/answer";
        show(
                client().put(path, answer, Map.of()),
                QuestionDocument.class,
                (question, out) ->
                        out.println("the agent answered " + question.answer() + " to: " + VotingText.text(question)));
        return 0;
    }
}
