package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.admin.OperationDocuments.KeyHolderDocument;
import io.murmur.sidecar.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Table;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "keys",
        description = {
            "List the keys that the agents of the swarm have, by their numbers.",
            "An agent seals with its first key, and opens with all."
        },
        subcommands = {KeysAddCommand.class, KeysUseCommand.class, KeysRemoveCommand.class})
public final class KeysCommand extends ApiCommand {
    @Override
    public Integer call() {
        show(client().get("/v1/keys"), KeysDocument.class, KeysCommand::print);
        return 0;
    }

    static void print(KeysDocument keys, PrintWriter out) {
        Table table = new Table("NAME", "ID", "STATUS", "KEYS");
        for (KeyHolderDocument agent : keys.agents()) {
            table.row(agent.name(), agent.id(), agent.status(), held(agent.keys()));
        }
        table.print(out);
    }

    private static String held(List<String> keys) {
        return keys.isEmpty() ? "not told" : String.join(" ", keys);
    }
}
