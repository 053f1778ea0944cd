package io.murmur.sidecar.cli;

import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the man pages that the packages install. {@code assemble} compiles this file by itself, so no jar has it. */
public final class ManPages {
    private ManPages() {}

    /** Writes all pages into the directory given as the only argument. */
    public static void main(String... arguments) throws IOException {
        write(Path.of(arguments[0]));
    }

    /** Writes {@code murmur.1}, and a page such as {@code murmur-agent.1} for each command. */
    static void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (CommandSpec command :
                withDescendants(Murmur.withAllCommands().getCommandSpec()).toList()) {
            Files.writeString(directory.resolve(name(command) + ".1"), page(command));
        }
    }

    private static Stream<CommandSpec> withDescendants(CommandSpec spec) {
        return Stream.concat(Stream.of(spec), subcommands(spec).stream().flatMap(ManPages::withDescendants));
    }

    private static List<CommandSpec> subcommands(CommandSpec spec) {
        return spec.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .toList();
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    private static String page(CommandSpec command) {
        String[] description = command.usageMessage().description();
        StringBuilder page = new StringBuilder();
        page.append(".TH \"%s\" 1 \"\" \"murmur %s\"\n"
                .formatted(name(command).toUpperCase(Locale.ROOT), escaped(Build.VERSION)));
        section(
                page,
                "NAME",
                escaped(name(command)) + " \\- " + escaped(description.length == 0 ? "" : description[0]));
        section(page, "SYNOPSIS", ".B " + escaped(command.qualifiedName()) + "\n" + escaped(synopsis(command)));
        section(page, "DESCRIPTION", lines(description));
        terms(page, "OPERANDS", command.positionalParameters().stream().map(ManPages::term));
        terms(
                page,
                "OPTIONS",
                command.options().stream().filter(option -> !option.hidden()).map(ManPages::term));
        terms(
                page,
                "COMMANDS",
                subcommands(command).stream()
                        .map(child -> term(child.name(), child.usageMessage().description())));
        terms(
                page,
                "EXIT STATUS",
                command.root().usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> term(code.getKey(), code.getValue())));
        boolean examples = command.usageMessage().footerHeading().contains("Examples");
        section(
                page,
                examples ? "EXAMPLES" : "NOTES",
                lines(command.usageMessage().footer()));
        return page.toString();
    }

    private static String synopsis(CommandSpec command) {
        String operands = command.positionalParameters().stream()
                .map(operand ->
                        operand.arity().min() == 0 ? " [" + operand.paramLabel() + "]" : " " + operand.paramLabel())
                .collect(Collectors.joining());
        return (subcommands(command).isEmpty() ? "" : "[COMMAND] ") + "[OPTIONS]" + operands;
    }

    private static void section(StringBuilder page, String title, String text) {
        if (!text.isBlank()) {
            page.append(".SH ").append(title).append('\n').append(text.strip()).append('\n');
        }
    }

    private static void terms(StringBuilder page, String title, Stream<String> terms) {
        section(page, title, terms.collect(Collectors.joining()));
    }

    private static String term(ArgSpec argument) {
        String name = argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel())
                : argument.paramLabel();
        return term(name, argument.description());
    }

    private static String term(String name, String... description) {
        return ".TP\n.B " + escaped(name) + "\n" + lines(description) + "\n";
    }

    private static String lines(String... description) {
        return Arrays.stream(description).map(ManPages::escaped).collect(Collectors.joining("\n"));
    }

    /** Escapes roff syntax: backslashes, hyphens, and a leading dot or apostrophe. */
    private static String escaped(String text) {
        String plain = text.replace("%n", "\n").replace("\\", "\\e").replace("-", "\\-");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}
