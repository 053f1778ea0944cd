package io.murmur.sidecar.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives a subcommand the arguments that precede its name, which it then applies or rejects. Otherwise only its parent
 * would get them, which does not run, and {@code counter --api URL delete} would delete at the default agent.
 */
final class LeadingArguments implements IParameterPreprocessor {
    private final List<String> all;
    private final List<String> leading = new ArrayList<>();
    /** The index after the name of the last subcommand. */
    private int start;

    LeadingArguments(String... arguments) {
        this.all = List.of(arguments);
    }

    /** Applies this to every subcommand, for one run. */
    CommandLine register(CommandLine command) {
        for (CommandLine subcommand : command.getSubcommands().values()) {
            register(subcommand).getCommandSpec().preprocessor(this);
        }
        return command;
    }

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface
    public boolean preprocess(
            Stack<String> remaining, CommandSpec command, @Nullable ArgSpec argument, Map<String, Object> info) {
        int name = all.size() - remaining.size() - 1;
        leading.addAll(all.subList(start, name));
        start = name + 1;
        remaining.addAll(leading.reversed());
        return false;
    }
}
