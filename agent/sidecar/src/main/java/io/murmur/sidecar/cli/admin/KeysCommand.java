package io.murmur.sidecar.cli.admin;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.GatherOptions;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeyHolderDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeyPermitDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeySetDocument;
import io.murmur.sidecar.feature.admin.OperationDocuments.KeysDocument;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the swarm's encryption keys. Its subcommands rotate them, at once or in three steps. */
@Command(
        name = "keys",
        description = {
            "List or rotate the keys that encrypt the swarm's traffic.",
            "Without a command, lists the numbers of each agent's keys. An agent encrypts with its first key, the primary, and decrypts with any of them. For a large tree, counts the agents that have the same keys instead."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  murmur keys rotate", "  murmur keys add", "  murmur keys use 3c4d", "  murmur keys remove 1a2b"},
        subcommands = {
            RotateKeyCommand.class,
            KeysCommand.Permit.class,
            KeysCommand.Add.class,
            KeysCommand.Use.class,
            KeysCommand.Remove.class
        })
public final class KeysCommand extends ApiCommand {
    @Mixin
    private final GatherOptions options = new GatherOptions();

    @Override
    public Integer call() {
        warnIfPartial(show(options.get(client(), "/v1/keys"), KeysDocument.class, KeysCommand::print)
                .coverage());
        return 0;
    }

    static String text(List<String> keys) {
        return keys.isEmpty() ? "unknown" : String.join(" ", keys);
    }

    /** Prints each agent, or a summary if they do not fit into one page. */
    private static void print(KeysDocument keys, PrintWriter out) {
        if (keys.next() != null && keys.sets() != null) {
            Table summary = new Table("KEYS", "LIVE AGENTS", "EXAMPLE");
            keys.sets().forEach(set -> summary.row(text(set.keys()), Integer.toString(set.agents()), set.example()));
            summary.print(out);
            return;
        }
        Table table = new Table("NAME", "ID", "STATUS", "KEYS");
        for (KeyHolderDocument agent : keys.agents()) {
            table.row(agent.name(), agent.id(), agent.status(), text(agent.keys()));
        }
        table.print(out);
    }

    @Command(
            name = "permit",
            description = {
                "Let this agent change the keys, until the permit expires or the agent restarts.",
                "A swarm with an authority and envelopeMin: 3 requires this before the other steps."
            })
    static final class Permit extends ApiCommand {
        @Parameters(paramLabel = "FILE", description = "The output of `murmur ca permit`.")
        private Path file = Path.of("");

        @Override
        public Integer call() {
            show(
                    client().post("/v1/key-permits", content(file)),
                    KeyPermitDocument.class,
                    (permit, out) ->
                            out.println("this agent may change the keys until " + Formats.time(permit.untilMillis())));
            return 0;
        }
    }

    /** One step of a rotation. It succeeds once every live agent has applied it. */
    abstract static class Step extends ApiCommand {
        /** A step waits for all agents, and takes several gathers. */
        static final Duration WAIT = Duration.ofSeconds(15);

        private static final int NAMES_MAX = 20;

        /** Sends the request and returns the response. */
        abstract String send();

        /** Returns whether an agent with these keys has applied the step. */
        abstract boolean isApplied(List<String> keys, String key);

        abstract String successMessage(String key);

        @Override
        public final Integer call() {
            KeysDocument keys = show(send(), KeysDocument.class, this::report);
            warnIfPartial(keys.coverage());
            return pendingLive(keys).isEmpty() && !isPartial(keys) ? 0 : Failure.NEGATIVE;
        }

        private static boolean isPartial(KeysDocument keys) {
            return keys.coverage() != null && keys.coverage().partial();
        }

        /** Names some of the live agents that have not applied the step, and counts the rest. */
        private String pendingLive(KeysDocument keys) {
            List<String> named = pending(keys, false, held -> isApplied(held, String.valueOf(keys.key())));
            List<String> shown = named.subList(0, Math.min(named.size(), NAMES_MAX));
            int counted = Objects.requireNonNullElse(keys.sets(), List.<KeySetDocument>of()).stream()
                    .filter(set -> !isApplied(set.keys(), String.valueOf(keys.key())))
                    .mapToInt(KeySetDocument::agents)
                    .sum();
            int more = shown.isEmpty() ? 0 : Math.max(counted, named.size()) - shown.size();
            return String.join(", ", shown) + (more > 0 ? " and " + more + " more" : "");
        }

        private void report(KeysDocument keys, PrintWriter out) {
            String live = pendingLive(keys);
            if (!live.isEmpty()) {
                out.println("still pending at " + live + "; see `murmur keys`");
            } else if (isPartial(keys)) {
                out.println(
                        "the change of the key " + keys.key() + " is not confirmed by all groups; see `murmur keys`");
            } else {
                out.println(successMessage(String.valueOf(keys.key())));
            }
            reportDead(keys, held -> isApplied(held, String.valueOf(keys.key())), out);
        }

        static void reportDead(KeysDocument keys, Predicate<List<String>> isApplied, PrintWriter out) {
            List<String> dead = pending(keys, true, isApplied);
            if (!dead.isEmpty()) {
                out.println("not applied at dead agents: " + String.join(", ", dead)
                        + ". An agent that returns after its keys were removed needs another agent's key file, unless"
                        + " it is enrolled and an issuer has security.deliverKey");
            }
        }

        /** Returns the names of the dead agents, or of the live ones, that have not applied the step. */
        private static List<String> pending(KeysDocument keys, boolean dead, Predicate<List<String>> isApplied) {
            return keys.agents().stream()
                    .filter(agent -> agent.status().equals("dead") == dead)
                    .filter(agent -> !isApplied.test(agent.keys()))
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
                    ? client().post("/v1/keys", new byte[0], WAIT)
                    : client().put("/v1/keys/" + Client.escaped(key), new byte[0], WAIT);
        }

        @Override
        boolean isApplied(List<String> keys, String added) {
            return keys.contains(added);
        }

        @Override
        String successMessage(String added) {
            return "all live agents have the key " + added + "; make it the primary with `murmur keys use " + added
                    + "`";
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
            return client().put("/v1/keys/" + Client.escaped(key) + "/use", new byte[0], WAIT);
        }

        @Override
        boolean isApplied(List<String> keys, String primary) {
            return keys.indexOf(primary) == 0;
        }

        @Override
        String successMessage(String primary) {
            return "all live agents encrypt with the key " + primary + "; remove the old one with `murmur keys remove`";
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
            return client().delete("/v1/keys/" + Client.escaped(key), WAIT);
        }

        @Override
        boolean isApplied(List<String> keys, String removed) {
            return !keys.isEmpty() && !keys.contains(removed);
        }

        @Override
        String successMessage(String removed) {
            return "all live agents have removed the key " + removed;
        }
    }
}
