package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.feature.admin.OperationDocuments.ReloadDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "reload",
        description = {
            "Reload the agent's configuration and keys.",
            "Lists the changed settings that were applied, and those that require a restart."
        })
public final class ReloadCommand extends ApiCommand {
    @Override
    public Integer call() {
        show(client().post("/v1/reload", new byte[0]), ReloadDocument.class, ReloadCommand::print);
        return 0;
    }

    private static void print(ReloadDocument reloaded, PrintWriter out) {
        if (reloaded.taken().isEmpty() && reloaded.restart().isEmpty()) {
            out.println("no changes");
        }
        if (!reloaded.taken().isEmpty()) {
            out.println("applied: " + String.join(", ", reloaded.taken()));
        }
        if (!reloaded.restart().isEmpty()) {
            out.println("restart required: " + String.join(", ", reloaded.restart()));
        }
    }
}
