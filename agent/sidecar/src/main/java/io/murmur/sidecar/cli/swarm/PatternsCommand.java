package io.murmur.sidecar.cli.swarm;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.swarm.PatternDocuments.PatternDocument;
import io.murmur.sidecar.swarm.PatternDocuments.PatternsDocument;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "patterns",
        description =
                "Show what the agents of the swarm do together: write in lockstep, die one after the other, split over a value.")
public final class PatternsCommand extends ApiCommand {
    @Override
    public Integer call() throws IOException {
        show(client().get("/v1/patterns"), PatternsDocument.class, PatternsCommand::print);
        return 0;
    }

    private static void print(PatternsDocument document, PrintWriter out) {
        if (document.patterns().isEmpty()) {
            out.println("The agents act each by itself.");
        }
        for (PatternDocument pattern : document.patterns()) {
            String example = pattern.name().isEmpty() ? pattern.example() : pattern.name();
            out.println(
                    pattern.kind() + ": " + pattern.text() + " (such as " + example + "), since " + pattern.since());
        }
    }
}
