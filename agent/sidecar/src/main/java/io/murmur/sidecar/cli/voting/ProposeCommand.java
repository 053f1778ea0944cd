package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.voting.DecisionDocuments.AskDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "propose", description = "Ask the voters of the swarm a question, and print its id.")
public final class ProposeCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "TEXT")
    private String text = "";

    @Option(
            names = "--choice",
            paramLabel = "NAME",
            description = "One of the choices, 2 to 15 in all (default: accept, reject and abstain).")
    private List<String> choices = new ArrayList<>();

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description =
                    "The deadline for answers: a duration or an instant such as 2027-01-31T12:00:00Z, capped at 366 days (default: ${DEFAULT-VALUE}).")
    private String until = AskDocument.DEFAULT_UNTIL;

    @Option(
            names = "--census",
            description = "Ask every agent of the roll in this agent's security.roll, for at most 30 days.")
    private boolean census;

    @Override
    public Integer call() {
        byte[] question = Json.bytes(new AskDocument(text, choices.isEmpty() ? null : choices, until));
        if (census) {
            new CensusClient(this).propose(question);
            return 0;
        }
        show(client().post("/v1/questions", question), QuestionDocument.class, (asked, out) -> out.println(asked.id()));
        return 0;
    }
}
