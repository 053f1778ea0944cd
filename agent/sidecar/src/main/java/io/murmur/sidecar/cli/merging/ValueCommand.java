package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import io.murmur.sidecar.cli.base.EventStream;
import io.murmur.sidecar.cli.kv.CopiesOptions;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The command for one kind of value that merges. Without a subcommand, it lists the names of that kind. */
public abstract class ValueCommand extends ApiCommand {
    private final ValueKind kind;
    private final String root;

    @Mixin
    private PageOptions page = new PageOptions();

    ValueCommand(ValueKind kind, String root) {
        this.kind = kind;
        this.root = root;
    }

    @Override
    public Integer call() {
        return page.listNames(this, root);
    }

    /** A subcommand whose first argument is the name of a value. */
    abstract static class Named extends ApiCommand {
        @ParentCommand
        private @Nullable ValueCommand parent;

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the ${PARENT-COMMAND-NAME}.")
        String name = "";

        ValueKind kind() {
            return Objects.requireNonNull(parent).kind;
        }

        String path() {
            return Objects.requireNonNull(parent).root + "/" + Client.escaped(name);
        }
    }

    /** A subcommand that changes a value. */
    abstract static class Change extends Named {
        @Mixin
        private CopiesOptions copies = new CopiesOptions();

        /** Returns the query, with its question mark. */
        String query() {
            return "?" + copies.parameter();
        }
    }

    /** A subcommand that reads a value, and can verify it. */
    abstract static class Read extends Named {
        @Mixin
        ProofOptions proofs = new ProofOptions();

        /**
         * Prints a document and then the verdict. Nothing is printed if {@code check} fails.
         *
         * @param target the path, which ends with the separator for another parameter
         */
        <T extends Record> T read(String target, Class<T> type, Consumer<T> check, Printer<T> printer) {
            String response = client().get(target + proofs.parameter());
            T found = Json.read(response, type);
            check.accept(found);
            if (json()) {
                out().println(proofs.json(response, found));
            } else {
                printer.print(found, out());
            }
            proofs.report(this);
            return found;
        }
    }

    /** A subcommand that prints each change to a value as one line. */
    abstract static class Follow extends Named {
        @Option(names = "--count", paramLabel = "N", description = "Exit after N changes.")
        private long count = Long.MAX_VALUE;

        /** Returns the line for the JSON of a change. */
        abstract String line(String change);

        @Override
        public Integer call() throws IOException {
            EventStream.follow(client().stream(path() + "/watch", ""), count, (event, data) -> {
                if (event.equals("ready")) {
                    return false;
                }
                boolean reset = event.equals("reset");
                if (json()) {
                    out().println(data);
                } else {
                    out().println(reset ? "reset: changes were missed, read the current state again" : line(data));
                }
                return !reset;
            });
            return 0;
        }
    }
}
