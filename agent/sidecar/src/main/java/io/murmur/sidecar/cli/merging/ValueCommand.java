package io.murmur.sidecar.cli.merging;

import io.murmur.crdt.part.ValueKind;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.Client;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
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
}
