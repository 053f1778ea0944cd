package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.swarm.PatternDocuments.PatternDocument;
import io.murmur.sidecar.feature.swarm.PatternDocuments.PatternsDocument;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "patterns",
        description = {
            "Show collective behaviour detected in the swarm.",
            "Examples are agents that write in lockstep, fail one after another, or disagree about a value."
        })
public final class PatternsCommand extends ApiCommand {
    @Override
    public Integer call() throws IOException {
        show(client().get("/v1/patterns"), PatternsDocument.class, PatternsCommand::print);
        return 0;
    }

    private static void print(PatternsDocument document, PrintWriter out) {
        if (document.patterns().isEmpty()) {
            out.println("no patterns detected");
        }
        for (PatternDocument pattern : document.patterns()) {
            String example = pattern.name().isEmpty() ? pattern.example() : pattern.name();
            out.println(
                    pattern.kind() + ": " + pattern.text() + " (such as " + example + "), since " + pattern.since());
        }
    }
}
