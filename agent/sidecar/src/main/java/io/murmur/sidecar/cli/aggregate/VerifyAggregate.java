package io.murmur.sidecar.cli.aggregate;

import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck.Finding;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "verify",
        description = {
            "Verify the output of `murmur aggregate get --proof --json`, without an agent.",
            "Success means that the listed agents signed these figures, and counted the proven value in them. Exits with 1 otherwise."
        })
final class VerifyAggregate extends CliCommand {
    @Parameters(paramLabel = "FILE", description = "The figures with their proof, or - for standard input.")
    private String file = "";

    @Option(
            names = "--signer",
            paramLabel = "ID",
            description = "Require that the agent with this id signed the figures. Without it, any key is accepted.")
    private @Nullable String signer;

    @Option(names = "--name", paramLabel = "NAME", description = "Require that the figures are of this aggregate.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        AggregateDocument aggregate = new InputFile(file).proof(AggregateDocument.class, null);
        Finding finding = AggregateProofCheck.check(aggregate).requireName(name);
        if (finding.verified()
                && signer != null
                && !finding.steps().getLast().signer().equalsIgnoreCase(signer)) {
            finding = Finding.rejected(
                    "the figures were signed by " + finding.steps().getLast().signer());
        }
        PrintWriter out = out();
        if (json) {
            out.println(Json.text(finding));
        } else if (finding.verified()) {
            AggregateText.printVerified(aggregate, finding, out);
        } else {
            out.println("NOT PROVED: " + finding.reason());
        }
        return finding.verified() ? 0 : Failure.NEGATIVE;
    }
}
