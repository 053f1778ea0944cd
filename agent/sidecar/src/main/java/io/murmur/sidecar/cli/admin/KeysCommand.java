package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.admin.OperationDocuments.KeyHolderDocument;
import io.murmur.sidecar.admin.OperationDocuments.KeysDocument;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the swarm's encryption keys. Its subcommands are the three steps of a key rotation. */
@Command(
        name = "keys",
        description = {
            "List or rotate the keys that encrypt the swarm's traffic.",
            "Without a command, lists the numbers of each agent's keys. An agent encrypts with its first key, the primary, and decrypts with any of them."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur keys add", "  murmur keys use 3c4d", "  murmur keys remove 1a2b"},
        subcommands = {KeysCommand.Add.class, KeysCommand.Use.class, KeysCommand.Remove.class})
public final class KeysCommand extends ApiCommand {
    @Override
    public Integer call() {
        show(client().get("/v1/keys"), KeysDocument.class, KeysCommand::print);
        return 0;
    }

    private static void print(KeysDocument keys, PrintWriter out) {
        Table table = new Table("NAME", "ID", "STATUS", "KEYS");
        for (KeyHolderDocument agent : keys.agents()) {
            String numbers = agent.keys().isEmpty() ? "unknown" : String.join(" ", agent.keys());
            table.row(agent.name(), agent.id(), agent.status(), numbers);
        }
        table.print(out);
    }

    /** One step of a rotation. It succeeds once every live agent has applied it. */
    abstract static class Step extends ApiCommand {
        /** Sends the request and returns the response. */
        abstract String send();

        /** Returns whether an agent with these keys has applied the step. */
        abstract boolean isApplied(List<String> keys, String key);

        abstract String successMessage(String key);

        @Override
        public final Integer call() {
            KeysDocument keys = show(send(), KeysDocument.class, this::report);
            return pending(keys, false).isEmpty() ? 0 : Failure.NEGATIVE;
        }

        private void report(KeysDocument keys, PrintWriter out) {
            List<String> live = pending(keys, false);
            out.println(
                    live.isEmpty()
                            ? successMessage(String.valueOf(keys.key()))
                            : "still pending at " + String.join(", ", live) + "; see `murmur keys`");
            List<String> dead = pending(keys, true);
            if (!dead.isEmpty()) {
                out.println("not applied at dead agents: " + String.join(", ", dead)
                        + ". An agent that returns after its keys were removed needs another agent's key file");
            }
        }

        /** Returns the names of the dead agents, or of the live ones, that have not applied the step. */
        private List<String> pending(KeysDocument keys, boolean dead) {
            return keys.agents().stream()
                    .filter(agent -> agent.status().equals("dead") == dead)
                    .filter(agent -> !isApplied(agent.keys(), String.valueOf(keys.key())))
                    .map(KeyHolderDocument::name)
                    .toList();
        }
    }

    @Command(
            name = "add",
            description = {
                "Distribute a new key to all agents.",
                "They accept it for decryption, and keep their primary key. Exits with 1 if a live agent does not have it yet."
            })
    static final class Add extends Step {
        @Parameters(
                paramLabel = "KEY",
                arity = "0..1",
                description = "The number of a key in this agent's key file (default: generate a new key).")
        private @Nullable String key;

        @Override
        String send() {
            return key == null
                    ? client().post("/v1/keys", new byte[0])
                    : client().put("/v1/keys/" + Client.escaped(key), new byte[0], Map.of());
        }

        @Override
        boolean isApplied(List<String> keys, String added) {
            return keys.contains(added);
        }

        @Override
        String successMessage(String added) {
            return "all members that this agent sees have the key " + added
                    + "; make it the primary with `murmur keys use " + added + "`";
        }
    }

    @Command(
            name = "use",
            description = {
                "Make a key the primary at all agents.",
                "Every live agent must already have the key. Exits with 1 if one has not switched yet."
            })
    static final class Use extends Step {
        @Parameters(paramLabel = "KEY", description = "The key's number, as `murmur keys` shows it.")
        private String key = "";

        @Override
        String send() {
            return client().put("/v1/keys/" + Client.escaped(key) + "/use", new byte[0], Map.of());
        }

        @Override
        boolean isApplied(List<String> keys, String primary) {
            return keys.indexOf(primary) == 0;
        }

        @Override
        String successMessage(String primary) {
            return "all members that this agent sees encrypt with the key " + primary
                    + "; remove the old one with `murmur keys remove`";
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a key from all agents.",
                "It must not be the primary key of any live agent. Exits with 1 if one still has it."
            })
    static final class Remove extends Step {
        @Parameters(paramLabel = "KEY", description = "The key's number, as `murmur keys` shows it.")
        private String key = "";

        @Override
        String send() {
            return client().delete("/v1/keys/" + Client.escaped(key), Map.of());
        }

        @Override
        boolean isApplied(List<String> keys, String removed) {
            return !keys.isEmpty() && !keys.contains(removed);
        }

        @Override
        String successMessage(String removed) {
            return "all members that this agent sees have removed the key " + removed;
        }
    }
}
