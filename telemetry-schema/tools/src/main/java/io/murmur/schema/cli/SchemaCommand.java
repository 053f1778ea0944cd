package io.murmur.schema.cli;

import io.murmur.schema.registry.InvalidRegistry;
import io.murmur.schema.render.InvalidTemplates;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The parent command of the registry tools. */
@Command(
        name = "murmur schema",
        description = "Manages the registry of metrics, spans, events and entities.",
        sortOptions = false,
        subcommands = {
            CheckCommand.class,
            DiffCommand.class,
            DocsCommand.class,
            LiveCheckCommand.class,
            EmitCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:no findings", "1:findings", "2:usage error, or a file cannot be read"})
public final class SchemaCommand implements Runnable {
    /** The exit code of a command that has findings. */
    static final int FOUND = 1;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help and exit.")
    @SuppressWarnings("unused") // picocli sets and reads it
    private boolean help;

    private SchemaCommand() {}

    /** Runs the program. */
    public static void main(String[] arguments) {
        // Silence library logging; the commands report errors themselves.
        Logger.getLogger("").setLevel(Level.OFF);
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int code = run(out, err, arguments);
        if (out.checkError()) {
            err.println("murmur schema: cannot write the output");
            code = CommandLine.ExitCode.USAGE;
        }
        System.exit(code);
    }

    /** Runs a command line and returns its exit code. */
    static int run(PrintWriter out, PrintWriter err, String... arguments) {
        return new CommandLine(new SchemaCommand())
                .setOut(out)
                .setErr(err)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(int.class, SchemaCommand::integer)
                .registerConverter(Integer.class, SchemaCommand::integer)
                .setExecutionExceptionHandler((exception, command, parsed) -> failed(exception, command))
                .execute(arguments);
    }

    private static int integer(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new CommandLine.TypeConversionException(
                    text.matches("[-+]?\\d+")
                            ? text + " is out of range"
                            : "expected an integer such as 1000, not '" + text + "'");
        }
    }

    private static int failed(Exception exception, CommandLine command) throws Exception {
        String message = switch (exception) {
            case InvalidRegistry invalid -> invalid.getMessage();
            case InvalidTemplates invalid -> invalid.getMessage();
            case NoSuchFileException missing -> "no such file or directory: " + missing.getFile();
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            case IOException failure -> failure.toString();
            default -> throw exception;
        };
        command.getErr().println("murmur schema: " + message);
        return exception instanceof InvalidRegistry ? FOUND : CommandLine.ExitCode.USAGE;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Missing subcommand.");
    }
}
