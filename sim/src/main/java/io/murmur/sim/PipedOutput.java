package io.murmur.sim;

import io.murmur.disk.PipedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs a command. If an output file is {@code -}, standard output has only that, and the report goes to standard error. */
record PipedOutput(CheckedOutput stdout) implements IExecutionStrategy {
    private static final Set<String> FILES =
            Set.of("--json", "--csv", "--curve", "--agents-csv", "--report", "--save", "--shrink");

    private static final Set<String> INPUTS = Set.of("--scenario", "--config", "--from", "--of");

    /** A saved swarm may replace the one that it continues. */
    private static void refuseOverwrites(CommandLine line) {
        for (ArgSpec input : line.getParseResult().matchedArgs()) {
            String name = input instanceof OptionSpec option ? option.longestName() : "";
            for (OptionSpec output : line.getParseResult().matchedOptionsSet()) {
                boolean competes = FILES.contains(output.longestName())
                        && (name.isEmpty() || INPUTS.contains(name))
                        && !(name.equals("--from") && output.longestName().equals("--save"));
                if (competes
                        && input.stringValues().stream()
                                .anyMatch(each ->
                                        output.stringValues().stream().anyMatch(other -> isSameFile(each, other)))) {
                    throw new ParameterException(line, output.longestName() + " would overwrite an input file");
                }
            }
        }
    }

    private static boolean isSameFile(String one, String other) {
        try {
            return Files.isRegularFile(Path.of(one)) && Files.isSameFile(Path.of(one), Path.of(other));
        } catch (IOException absent) {
            return false;
        }
    }

    @Override
    public int execute(ParseResult root) {
        CommandLine line = root.asCommandLineList().getLast();
        refuseOverwrites(line);
        List<OptionSpec> piped = line.getParseResult().matchedOptionsSet().stream()
                .filter(option -> FILES.contains(option.longestName()) && PipedFile.NAME.equals(option.getValue()))
                .toList();
        if (PipedFile.NAME.equals(line.getParseResult().matchedOptionValue("--out", null))) {
            throw new ParameterException(line, "--out needs a directory, not standard output");
        }
        if (piped.isEmpty()) {
            return new CommandLine.RunLast().execute(root);
        }
        if (piped.size() > 1) {
            throw new ParameterException(line, "only one file can go to standard output");
        }
        line.setOut(line.getErr());
        try (PipedFile file = new PipedFile()) {
            var _ = piped.getFirst().setValue(file.path());
            int code = new CommandLine.RunLast().execute(root);
            file.copyTo(stdout);
            return code;
        } catch (IOException e) {
            if (stdout.failure() != null) {
                return 0; // Main reports it, with its own exit code
            }
            throw new ExecutionException(line, String.valueOf(e.getMessage()), e);
        }
    }
}
