package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "health",
        description = {
            "Show this agent's health.",
            "Prints its state, its troubles (health problems) and its root hashes. Exits with 1 unless the agent is ready."
        })
public final class HealthCommand extends ApiCommand {
    @Override
    public Integer call() {
        HealthDocument health = show(client().health(), HealthDocument.class, HealthCommand::print);
        return health.ready() ? 0 : Failure.NEGATIVE;
    }

    private static void print(HealthDocument health, PrintWriter out) {
        String state = health.lifecycle().equals("ready") && !health.ready() ? "not ready" : health.lifecycle();
        out.println(state + ", " + Formats.count(health.members(), "member") + ", " + health.entries()
                + (health.entries() == 1 ? " entry" : " entries"));
        if (health.missingValues() > 0) {
            out.println("large values missing: " + health.missingValues());
        }
        if (health.progress() != null) {
            out.println(health.progress());
        }
        health.troubles().forEach(trouble -> out.println(trouble.trouble() + ": " + trouble.reason()));
        out.println("root " + health.root());
        out.println("swarm root " + health.swarmRoot());
    }
}
