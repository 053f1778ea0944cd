package io.murmur.sidecar.cli;

import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Tells the files that a command writes from those that it reads. */
final class OutputArguments {
    /** The output files, besides {@code --out FILE}. */
    private static final Set<String> FILES =
            Set.of("murmur voters --support", "murmur ledger backup FILE", "murmur ledger recover FILE");

    private OutputArguments() {}

    static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    static boolean isOutput(ArgSpec argument, ParseResult parsed) {
        String qualified = parsed.commandSpec().qualifiedName() + " " + name(argument);
        return name(argument).equals("--out") || (FILES.contains(qualified) && !parsed.hasMatchedOption("--verify"));
    }

    /** Refuses an output that another argument names too, which may be the only copy of a token or key. */
    static void refuseOverwrites(ParseResult parsed) {
        for (ArgSpec output : parsed.matchedArgs()) {
            for (ArgSpec other : parsed.matchedArgs()) {
                if (isOutput(output, parsed)
                        && !name(other).equals(name(output))
                        && other.paramLabel().equals("FILE")
                        && other.stringValues().stream()
                                .anyMatch(each ->
                                        isSameFile(each, output.stringValues().getLast()))) {
                    throw Failure.misuse(name(output) + " would overwrite the file of " + name(other));
                }
            }
        }
    }

    private static boolean isSameFile(String one, String other) {
        try {
            Path path = InputFile.path(one);
            return Files.isRegularFile(path) && Files.isSameFile(path, InputFile.path(other));
        } catch (IOException absent) {
            return false;
        }
    }
}
