package io.murmur.sidecar.cli;

import io.murmur.disk.PipedFile;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Output;
import io.murmur.sidecar.cli.base.OutputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Runs a command whose output file is {@code -}. Standard output has only that file, and the report goes to standard error. */
final class PipedOutput {
    /** The output files, besides {@code --out FILE}. */
    private static final Set<String> FILES =
            Set.of("murmur voters --support", "murmur ledger backup FILE", "murmur ledger recover FILE");

    /** These are read again later, and must be files. */
    private static final Set<String> KEPT =
            Set.of("murmur init --key", "murmur token --file", "murmur ca rotate --new");

    private PipedOutput() {}

    static int run(ParseResult root, IntSupplier command, Output out, Output err) {
        ParseResult parsed = root.asCommandLineList().getLast().getParseResult();
        List<ArgSpec> piped = parsed.matchedArgs().stream()
                .filter(argument -> PipedFile.NAME.equals(argument.getValue()) && isOutput(argument, parsed))
                .distinct()
                .toList();
        if (piped.isEmpty()) {
            return command.getAsInt();
        }
        if (piped.size() > 1) {
            throw new Failure(Failure.MISUSE, "only one file can go to standard output");
        }
        CommandLine line = root.commandSpec().commandLine();
        StringWriter report = new StringWriter();
        line.setOut(Output.to(new PrintWriter(report)));
        try (PipedFile file = new PipedFile()) {
            var _ = piped.getFirst().setValue(file.path());
            int code = command.getAsInt();
            err.print(report.toString().replace(file.path().toString(), "standard output"));
            out.printFile(file);
            return code;
        } catch (IOException e) {
            throw new OutputException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isOutput(ArgSpec argument, ParseResult parsed) {
        String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        String qualified = parsed.commandSpec().qualifiedName() + " " + name;
        boolean isOut = name.equals("--out");
        if (KEPT.contains(qualified) || argument.paramLabel().equals("DIR")) {
            throw new Failure(Failure.MISUSE, name + " needs a path, not standard output; for that name, write ./-");
        }
        return isOut || (FILES.contains(qualified) && !parsed.hasMatchedOption("--verify"));
    }
}
