package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EpochDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionsDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "questions",
        description = "List the open questions and censuses, with the answers that this agent has seen.")
public final class QuestionsCommand extends ApiCommand {
    @Option(
            names = "--watch",
            description = "Print the open questions, and then each new question and result. Omits censuses.")
    private boolean watch;

    @Option(names = "--count", paramLabel = "N", description = "With --watch, exit after N lines.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException {
        if (watch) {
            EventStream.follow(client().stream("/v1/questions-watch", ""), count, this::printEvent);
            return 0;
        }
        show(client().get("/v1/questions"), QuestionsDocument.class, QuestionsCommand::print);
        new CensusClient(this).append(true);
        return 0;
    }

    private boolean printEvent(String event, String data) {
        if (!event.equals("question")) {
            return false;
        }
        show(
                data,
                QuestionDocument.class,
                (question, out) -> out.println(VotingText.shortId(question) + "  " + VotingText.text(question) + ": "
                        + VotingText.result(question)));
        return true;
    }

    private static void print(QuestionsDocument known, PrintWriter out) {
        Table table = new Table("ID", "QUESTION", "ANSWERS", "THIS AGENT", "UNTIL");
        known.questions().stream()
                .filter(question -> question.status().equals("open"))
                .forEach(question -> table.row(
                        VotingText.shortId(question),
                        VotingText.text(question),
                        VotingText.weights(question),
                        question.answer() == null ? "-" : question.answer(),
                        until(question)));
        table.print(out);
        EpochDocument epoch = known.epoch();
        out.println(
                epoch == null
                        ? "there are no voters yet: see `murmur voters appoint`, or without passports `murmur found`"
                        : VotingText.summary(epoch));
    }

    private static String until(QuestionDocument question) {
        Long endMillis = question.endMillis();
        return endMillis == null ? "" : Instant.ofEpochMilli(endMillis).toString();
    }
}
