package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.StepTimeout;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.QuestionsDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.CountersignaturesDocument;
import io.murmur.sidecar.feature.voting.PostQuantumDocuments.CountersignerDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "decisions",
        description = "List recent results, or show the result of one question. Exits with 1 if it has none.")
public final class DecisionsCommand extends ApiCommand {

    /** The default wait of the route, and time for it to look up the names of missing voters. */
    private static final Duration COUNTERSIGNATURES_TIMEOUT = Duration.ofSeconds(15);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ID",
            description = "The id of the question or census, or a unique prefix of it.")
    private @Nullable String id;

    @Option(names = "--wait", paramLabel = "TIME", description = "How long to wait for the result, such as 30s.")
    private String wait = "0s";

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write the certificate, with which `murmur verify` checks the result.")
    private @Nullable Path out;

    @Option(
            names = "--post-quantum",
            description =
                    "With --out: add the voters' ML-DSA-87 countersignatures, and wait up to 10 s for a quorum of them.")
    private boolean postQuantum;

    @Option(
            names = "--watch",
            description =
                    "With --post-quantum: print which voters have countersigned, until they are a quorum, without a timeout.")
    private boolean watch;

    @Override
    public Integer call() throws IOException {
        if (watch && (!postQuantum || id == null)) {
            throw Failure.misuse("--watch needs --post-quantum and the ID of a question");
        }
        if (postQuantum && out == null && !watch) {
            throw Failure.misuse("--post-quantum needs --out or --watch");
        }
        if (id == null) {
            if (out != null || !wait.equals("0s")) {
                throw Failure.misuse("--out and --wait need the ID of a question");
            }
            show(client().get("/v1/questions"), QuestionsDocument.class, DecisionsCommand::print);
            new CensusClient(this).append(false);
            return 0;
        }
        CensusClient censuses = new CensusClient(this);
        if (censuses.knows(id)) {
            return census(censuses, id, wait);
        }
        try {
            return question(id);
        } catch (Failure failure) {
            if (failure.is("not-found") && censuses.knows(id)) { // it reached this agent during the wait
                return census(censuses, id, "0s");
            }
            throw failure;
        }
    }

    private int census(CensusClient censuses, String id, String within) {
        if (postQuantum) {
            throw Failure.misuse("a census has no post-quantum certificate");
        }
        return censuses.result(id, within, timeout(), out);
    }

    private int question(String id) throws IOException {
        String escaped = Client.escaped(id);
        String path = "/v1/questions/" + escaped + "?wait=" + Client.escaped(wait);
        QuestionDocument question =
                show(client().get(path, timeout()), QuestionDocument.class, DecisionsCommand::print);
        if (question.status().equals("open")) {
            return Failure.NEGATIVE;
        }
        String decision = "/v1/decisions/" + question.id();
        if (watch) {
            EventStream.follow(
                    client().stream(decision + "/countersignatures/watch", ""),
                    1,
                    (_, data) -> show(data, CountersignaturesDocument.class, DecisionsCommand::print)
                            .hasQuorum());
        }
        if (out != null) {
            String response = postQuantum
                    ? client().get(decision + "/post-quantum-certificate", COUNTERSIGNATURES_TIMEOUT)
                    : client().get(decision + "/certificate");
            OutputFile.write(out, Json.read(response, CertificateDocument.class).certificate());
        }
        return 0;
    }

    private Duration timeout() {
        return StepTimeout.parse(wait, "--wait must be a duration such as 30s");
    }

    private static void print(QuestionDocument question, PrintWriter out) {
        out.println(VotingText.text(question) + ": " + VotingText.result(question) + " (" + VotingText.weights(question)
                + ")");
    }

    private static void print(CountersignaturesDocument state, PrintWriter out) {
        out.println("block " + state.height() + " has a weight of " + state.weight()
                + (state.hasQuorum() ? ", a quorum" : " and needs " + state.quorum())
                + list("signed", state.signed()) + list("missing", state.missing()));
    }

    private static String list(String label, List<CountersignerDocument> voters) {
        return voters.isEmpty()
                ? ""
                : voters.stream()
                        .map(voter -> Display.line(Objects.requireNonNullElse(voter.name(), voter.id()))
                                + (voter.cause() == null ? "" : " (" + voter.cause() + ")"))
                        .sorted()
                        .collect(Collectors.joining(", ", "; " + label + ": ", ""));
    }

    private static void print(QuestionsDocument known, PrintWriter out) {
        Table table = new Table("ID", "QUESTION", "RESULT", "ANSWERS", "BLOCK");
        known.questions().stream()
                .filter(question -> !question.status().equals("open"))
                .forEach(question -> table.row(
                        VotingText.shortId(question),
                        VotingText.text(question),
                        VotingText.result(question),
                        VotingText.weights(question),
                        String.valueOf(question.height())));
        table.print(out);
    }
}
