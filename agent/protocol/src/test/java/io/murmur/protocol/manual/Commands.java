package io.murmur.protocol.manual;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Generates the manual's reference of a program's exit codes, commands and options from its picocli model. */
public final class Commands {
    /** An option of at least this many commands, or of all commands of a smaller program, is listed only once. */
    private static final int SHARED = 5;

    private final StringBuilder text = new StringBuilder();
    private final Map<String, Integer> takenBy = new HashMap<>();
    private final List<CommandSpec> commands;

    private Commands(CommandLine program) {
        commands = below(program.getCommandSpec()).toList();
        commands.stream().flatMap(Commands::arguments).forEach(one -> takenBy.merge(row(one), 1, Integer::sum));
    }

    /** Returns the reference section for a program. */
    public static String of(CommandLine program) {
        Commands made = new Commands(program);
        made.exitCodes();
        made.shared();
        made.commands.stream().filter(made::isOne).forEach(made::describe);
        return made.text.toString();
    }

    private static Stream<CommandSpec> below(CommandSpec spec) {
        return Stream.concat(
                Stream.of(spec), spec.subcommands().values().stream().flatMap(line -> below(line.getCommandSpec())));
    }

    private static Stream<ArgSpec> arguments(CommandSpec spec) {
        return Stream.concat(spec.positionalParameters().stream(), spec.options().stream())
                .filter(argument -> !argument.hidden() && argument.description().length > 0);
    }

    private Stream<String> own(CommandSpec spec) {
        return arguments(spec).map(Commands::row).filter(row -> !isShared(row));
    }

    private boolean isShared(String row) {
        return takenBy.getOrDefault(row, 0) >= Math.min(SHARED, commands.size());
    }

    /** Returns whether a command can be run itself, rather than only grouping subcommands. */
    private boolean isOne(CommandSpec spec) {
        return spec.subcommands().isEmpty()
                || spec.userObject() instanceof Callable<?>
                || own(spec).findAny().isPresent();
    }

    private void exitCodes() {
        text.append("\n| exit code | meaning |\n|---|---|\n");
        commands.getFirst()
                .usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> text.append("| %s | %s |\n".formatted(code, cell(meaning))));
    }

    private void shared() {
        List<String> rows = commands.stream()
                .flatMap(Commands::arguments)
                .map(Commands::row)
                .filter(this::isShared)
                .distinct()
                .toList();
        if (!rows.isEmpty()) {
            text.append("\n| option of most commands | |\n|---|---|\n");
            rows.forEach(text::append);
        }
    }

    private void describe(CommandSpec spec) {
        String operands = spec.positionalParameters().stream()
                .map(operand -> operand.arity().min() == 0 ? " [" + label(operand) + "]" : " " + label(operand))
                .collect(Collectors.joining());
        text.append("\n### ").append(spec.qualifiedName()).append(operands).append('\n');
        text.append(String.join(" ", spec.usageMessage().description())).append('\n');
        List<String> rows = own(spec).toList();
        if (!rows.isEmpty()) {
            text.append("\n| | |\n|---|---|\n");
            rows.forEach(text::append);
        }
    }

    private static String row(ArgSpec argument) {
        String name = argument instanceof OptionSpec option
                ? Arrays.stream(option.names()).map(one -> "`" + one + "`").collect(Collectors.joining(", "))
                        + (option.arity().max() == 0 ? "" : " " + label(option))
                : "`" + label((PositionalParamSpec) argument) + "`";
        String words = cell(String.join(" ", argument.description()));
        return "| %s | %s%s |\n".formatted(name, words, isRequired(argument) ? " Required." : "");
    }

    /** Picocli marks every option of an exclusive group as required, even if the group is optional. */
    private static boolean isRequired(ArgSpec argument) {
        return argument.isOption() && argument.required() && argument.group() == null;
    }

    private static String label(ArgSpec argument) {
        String label = argument.paramLabel();
        return label.startsWith("<") ? label.substring(1, label.length() - 1).toUpperCase(Locale.ROOT) : label;
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace("<", "&lt;");
    }
}
