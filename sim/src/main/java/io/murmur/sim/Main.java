package io.murmur.sim;

import io.murmur.sim.cli.SimCommand;
import picocli.CommandLine;

/** Starts {@code murmur sim}. */
public final class Main {
    private Main() {}

    /** Runs the command and exits with its code. */
    public static void main(String[] args) {
        new HeapWatch(System.err::println).start();
        System.exit(command().execute(args));
    }

    static CommandLine command() {
        return new CommandLine(new SimCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((mistake, arguments) -> {
                    CommandLine line = mistake.getCommandLine();
                    line.getErr().println("murmur sim: " + mistake.getMessage());
                    line.getErr().println("`" + line.getCommandSpec().qualifiedName() + " --help` has all options.");
                    return line.getCommandSpec().exitCodeOnInvalidInput();
                })
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    line.getErr().println("murmur sim: " + failure.getMessage());
                    return line.getCommandSpec().exitCodeOnExecutionException();
                });
    }
}
