package io.murmur.sim;

import io.murmur.sim.cli.SimCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of {@code murmur sim}. */
public final class Main {
    /** The exit code that all Murmur commands use when standard output cannot be written. */
    private static final int UNWRITABLE = 4;

    private static final String INTEGER = "an integer such as 10000";
    private static final String FRACTION = "a fraction from 0 to 1, such as 0.1";

    private Main() {}

    /** Runs the command and exits with its code. */
    public static void main(String[] args) {
        new HeapWatch(System.err::println).start();
        System.exit(execute(command(), new FileOutputStream(FileDescriptor.out), args));
    }

    /** Runs a command with the given standard output and returns its exit code. */
    static int execute(CommandLine command, OutputStream stdout, String... args) {
        CheckedOutput checked = new CheckedOutput(stdout);
        PrintWriter out = new PrintWriter(checked, true, System.out.charset());
        int code = command.setOut(out)
                .setExecutionStrategy(new PipedOutput(checked))
                .execute(args);
        out.flush();
        String failure = checked.failure();
        if (failure == null) {
            return code;
        }
        if (!failure.equals("Broken pipe")) { // a reader such as head closed the pipe on purpose
            command.getErr().println("murmur sim: cannot write to standard output: " + failure);
        }
        return UNWRITABLE;
    }

    static CommandLine command() {
        return new CommandLine(new SimCommand())
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Integer.class, number(Integer::valueOf, INTEGER))
                .registerConverter(int.class, number(Integer::valueOf, INTEGER))
                .registerConverter(Long.class, number(Long::valueOf, INTEGER))
                .registerConverter(Double.class, number(Double::valueOf, FRACTION))
                .registerConverter(double.class, number(Double::valueOf, FRACTION))
                .registerConverter(BigDecimal.class, number(BigDecimal::new, "a number such as 3, or " + FRACTION))
                .setParameterExceptionHandler((error, arguments) -> printUsageError(error))
                .setExecutionExceptionHandler((failure, line, parsed) -> {
                    line.getErr().println("murmur sim: " + failure.getMessage());
                    return line.getCommandSpec().exitCodeOnExecutionException();
                });
    }

    private static <T> ITypeConverter<T> number(Function<String, T> parser, String expected) {
        return text -> {
            try {
                return parser.apply(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException(
                        text.matches("-?\\d+") ? text + " is out of range" : "expected " + expected + ", not " + text);
            }
        };
    }

    private static int printUsageError(ParameterException error) {
        CommandLine line = error.getCommandLine();
        line.getErr()
                .println("murmur sim: "
                        + String.valueOf(error.getMessage()).replace("option option", "option")); // picocli's slip
        if (error instanceof UnmatchedArgumentException unknown
                && !unknown.getSuggestions().isEmpty()) {
            line.getErr().println("Did you mean " + String.join(" or ", unknown.getSuggestions()) + "?");
        }
        line.getErr().println("Run `" + line.getCommandSpec().qualifiedName() + " --help` for usage.");
        return line.getCommandSpec().exitCodeOnInvalidInput();
    }
}
