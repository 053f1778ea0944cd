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
import picocli.CommandLine.ParseResult;

/** Runs a command whose output file is {@code -}. Standard output has only that file, and the report goes to standard error. */
final class PipedOutput {
    /** These are read again later, and must be files. */
    private static final Set<String> KEPT =
            Set.of("murmur init --key", "murmur token --file", "murmur ca rotate --new");

    private PipedOutput() {}

    static int run(ParseResult root, IntSupplier command, Output out, Output err) {
        ParseResult parsed = root.asCommandLineList().getLast().getParseResult();
        OutputArguments.refuseOverwrites(parsed);
        List<ArgSpec> piped = parsed.matchedArgs().stream()
                .filter(argument -> PipedFile.NAME.equals(argument.getValue()) && isPiped(argument, parsed))
                .distinct()
                .toList();
        if (piped.isEmpty()) {
            return command.getAsInt();
        }
        if (piped.size() > 1) {
            throw Failure.misuse("only one file can go to standard output");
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

    private static boolean isPiped(ArgSpec argument, ParseResult parsed) {
        String name = OutputArguments.name(argument);
        if (KEPT.contains(parsed.commandSpec().qualifiedName() + " " + name)
                || argument.paramLabel().equals("DIR")) {
            throw Failure.misuse(name + " needs a path, not standard output; for that name, write ./-");
        }
        return OutputArguments.isOutput(argument, parsed);
    }
}
