package io.murmur.sidecar.cli.voting;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusDocument;
import io.murmur.sidecar.feature.census.CensusDocuments.CensusesDocument;
import io.murmur.sidecar.feature.voting.DecisionDocuments.CertificateDocument;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of the voting commands that handles censuses. They accept the id of a question or of a census. */
record CensusClient(ApiCommand command) {
    private static final String PATH = "/v1/censuses";

    void propose(byte[] question) {
        command.show(
                command.client().post(PATH, question), CensusDocument.class, (asked, out) -> out.println(asked.id()));
    }

    /** Returns whether an id names a census. Rejects a prefix that a question has too, because a vote is final. */
    boolean knows(String id) {
        if (find(path(id)) == null) {
            return false;
        }
        if (find("/v1/questions/" + Client.escaped(id)) != null) {
            throw Failure.negative(
                    "both a question and a census have an id that starts with \"" + id + "\": use a longer prefix");
        }
        return true;
    }

    private @Nullable String find(String path) {
        try {
            return command.client().get(path);
        } catch (Failure failure) {
            if (failure.is("not-found") || failure.is("no-authority")) {
                return null;
            }
            throw failure;
        }
    }

    private static String path(String id) {
        return PATH + "/" + Client.escaped(id);
    }

    void vote(String id, byte[] answer) {
        command.show(
                command.client().put(path(id) + "/answer", answer, Map.of()),
                CensusDocument.class,
                (census, out) ->
                        out.println("the agent answered " + answer(census) + " to: " + VotingText.text(census.text())));
    }

    void cancel(String id) {
        command.show(
                command.client().delete(path(id), Map.of()),
                CensusDocument.class,
                (census, out) -> out.println("cancelled: " + VotingText.text(census.text())));
    }

    /** Prints the result, and writes the certificate if there is a file for it. Returns the exit code. */
    int result(String id, String wait, Duration timeout, @Nullable Path file) {
        String response = command.client().get(path(id) + "?wait=" + Client.escaped(wait), timeout);
        CensusDocument census = command.show(response, CensusDocument.class, (shown, out) -> out.println(line(shown)));
        if (census.status().equals("open")) {
            return Failure.NEGATIVE;
        }
        if (file != null) {
            String certificate = command.client().get(path(census.id()) + "/certificate");
            OutputFile.write(
                    file, Json.read(certificate, CertificateDocument.class).certificate());
        }
        return 0;
    }

    /** Appends the open or the closed censuses to a command's text, if there are any. */
    void append(boolean open) {
        String response = command.json() ? null : find(PATH);
        List<CensusDocument> censuses = response == null
                ? List.of()
                : Json.read(response, CensusesDocument.class).censuses().stream()
                        .filter(census -> census.status().equals("open") == open)
                        .toList();
        if (!censuses.isEmpty()) {
            command.out().println();
            print(censuses, command.out());
        }
    }

    static void print(List<CensusDocument> censuses, PrintWriter out) {
        Table table = new Table("CENSUS", "QUESTION", "RESULT", "ANSWERS", "THIS AGENT", "UNTIL");
        for (CensusDocument census : censuses) {
            table.row(
                    VotingText.shortId(census.id()),
                    VotingText.text(census.text()),
                    result(census),
                    weights(census),
                    answer(census),
                    Formats.time(census.endMillis()));
        }
        table.print(out);
    }

    static String line(CensusDocument census) {
        return VotingText.text(census.text()) + ": " + result(census) + " (" + weights(census) + "); "
                + census.explanation();
    }

    private static String result(CensusDocument census) {
        return census.choice() == null ? census.status() : VotingText.choice(census.choice());
    }

    private static String weights(CensusDocument census) {
        return census.hasCounts() ? VotingText.weights(census.choices()) : "none known";
    }

    private static String answer(CensusDocument census) {
        return census.answer() == null ? "-" : Display.line(census.answer());
    }
}
