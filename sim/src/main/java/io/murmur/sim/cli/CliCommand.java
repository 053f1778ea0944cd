package io.murmur.sim.cli;

import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of the simulator's commands. It gives them their command line and its output streams. */
abstract class CliCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    final CommandLine command() {
        return Objects.requireNonNull(spec, "not called by picocli").commandLine();
    }

    final PrintWriter out() {
        return command().getOut();
    }

    final PrintWriter err() {
        return command().getErr();
    }

    final ParameterException usageError(@Nullable String message) {
        return new ParameterException(command(), message);
    }

    /** Refuses options before this command's name, because they would go to {@code murmur sim} and have no effect. */
    final void refuseEarlierOptions(String message) {
        CommandLine parent = command().getParent();
        if (parent != null && !parent.getParseResult().matchedOptions().isEmpty()) {
            throw usageError(message);
        }
    }
}
