package io.murmur.sidecar.cli.voting;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.OutputFile;
import io.murmur.sidecar.feature.voting.DecisionDocuments.EvidenceDocument;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "evidence",
        description = "Fetch the proof that a voter signed conflicting messages, for `murmur verify`.")
public final class EvidenceCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "VOTER", description = "The voter's name, or a prefix of its id.")
    private String voter = "";

    @Option(names = "--out", paramLabel = "FILE", description = "Where to write it (default: standard output).")
    private @Nullable Path out;

    @Override
    public Integer call() {
        String response = client().get("/v1/voters/" + Client.escaped(voter) + "/evidence");
        String text = Json.read(response, EvidenceDocument.class).evidence();
        if (out == null) {
            show(response, EvidenceDocument.class, (_, to) -> to.print(text));
        } else {
            OutputFile.write(out, text);
        }
        return 0;
    }
}
