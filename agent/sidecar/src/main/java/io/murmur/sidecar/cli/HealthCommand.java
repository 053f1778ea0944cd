package io.murmur.sidecar.cli;

import io.murmur.sidecar.api.HealthDocuments.HealthDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(name = "health", description = "Show how the agent is; ends with 0 if it is ready.")
final class HealthCommand extends ApiCommand {
    @Override
    public Integer call() {
        HealthDocument health = show(client().health(), HealthDocument.class, HealthCommand::print);
        return health.ready() ? 0 : Failure.NO;
    }

    private static void print(HealthDocument health, PrintWriter out) {
        out.println(health.lifecycle() + ", " + health.members() + " members, " + health.entries() + " entries");
        if (health.troubles() != null) {
            health.troubles().forEach(trouble -> out.println(trouble.trouble() + ": " + trouble.reason()));
        }
        out.println("root " + health.root());
        out.println("swarm root " + health.swarmRoot());
    }
}
