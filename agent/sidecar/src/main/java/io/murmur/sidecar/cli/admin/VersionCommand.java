package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.VersionDocument;
import io.murmur.telemetry.vocabulary.Build;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(name = "version", description = "Show the versions of this program and of the agent.")
public final class VersionCommand extends ApiCommand {
    @Override
    public Integer call() {
        try {
            show(client().get("/v1/version"), VersionDocument.class, VersionCommand::print);
        } catch (Failure failure) {
            if (json()) {
                throw failure;
            }
            out().println("murmur " + Build.VERSION);
            out().println("agent  none: " + failure.getMessage());
        }
        return 0;
    }

    private static void print(VersionDocument agent, PrintWriter out) {
        out.println("murmur " + Build.VERSION);
        out.println("agent  " + agent.release() + ", " + agent.agentName() + " " + agent.agentId() + " at "
                + agent.address() + ", incarnation " + agent.incarnation());
        out.println("       identity " + agent.identity());
    }
}
