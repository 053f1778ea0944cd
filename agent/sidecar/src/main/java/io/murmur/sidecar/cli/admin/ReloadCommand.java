package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.admin.OperationDocuments.ReloadDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

@Command(
        name = "reload",
        description = {
            "Have the agent read its configuration and its keys again.",
            "Says what is in force now, and what needs a restart."
        })
public final class ReloadCommand extends ApiCommand {
    @Override
    public Integer call() {
        show(client().post("/v1/reload", new byte[0]), ReloadDocument.class, ReloadCommand::print);
        return 0;
    }

    private static void print(ReloadDocument reloaded, PrintWriter out) {
        if (reloaded.taken().isEmpty() && reloaded.restart().isEmpty()) {
            out.println("nothing has changed");
        }
        if (!reloaded.taken().isEmpty()) {
            out.println("in force now: " + String.join(", ", reloaded.taken()));
        }
        if (!reloaded.restart().isEmpty()) {
            out.println("needs a restart: " + String.join(", ", reloaded.restart()));
        }
    }
}
