package io.murmur.sidecar.cli;

import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the integers of all options and parameters. The errors of picocli's own converters name Java's types. */
final class IntegerConverters {
    private IntegerConverters() {}

    /** Registers the converters with a command, and with the subcommands that it already has. */
    static CommandLine register(CommandLine line) {
        return line.registerConverter(int.class, converter(Integer::valueOf))
                .registerConverter(Integer.class, converter(Integer::valueOf))
                .registerConverter(long.class, converter(Long::valueOf))
                .registerConverter(Long.class, converter(Long::valueOf));
    }

    private static <T> ITypeConverter<T> converter(Function<String, T> parser) {
        return text -> {
            try {
                return parser.apply(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException(
                        text.matches("[-+]?\\d+")
                                ? text + " is out of range"
                                : "expected an integer such as 1000, not '" + text + "'");
            }
        };
    }
}
