package io.murmur.sidecar.cli;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates the launcher's commands and help, which it must know without starting a JVM. */
class LauncherPageTest {
    private static final int WIDTH = 80;

    /** These get a line each. The help only names the others. */
    private static final List<String> EVERYDAY =
            List.of("dev", "init", "join", "agent", "sim", "members", "put", "get", "service", "call", "health");

    private final Map<String, CommandLine> commands = Murmur.withAllCommands().getSubcommands();

    @Test
    void theLauncherHasTheProgramsCommands() throws IOException {
        Page.of("agent/distribution/src/main/launcher/commands.sh").mustBe("""
                # shellcheck shell=sh disable=SC2034
                # %s
                commands='%s sim'
                help="Murmur: service discovery, shared state, locks and voting, without a server.
                Usage: murmur <command> [options]

                %s

                %s"
                """.formatted(
                Page.origin("the commands' classes"), String.join(" ", commands.keySet()), everyday(), others()));
    }

    private String everyday() {
        return EVERYDAY.stream().map(name -> row(name, summary(name))).collect(joining("\n"));
    }

    private String summary(String name) {
        if (name.equals("sim")) { // another module has it
            return "Simulate a swarm of up to millions of agents";
        }
        String description = requireNonNull(commands.get(name))
                .getCommandSpec()
                .usageMessage()
                .description()[0];
        String sentence = description.split("[^\\w' ,-]", 2)[0]; // has nothing that a shell expands
        return row(name, sentence).length() <= WIDTH ? sentence : sentence.split(",", 2)[0];
    }

    private String others() {
        Map<String, List<String>> topics = new LinkedHashMap<>();
        List.of("State", "Swarm", "Agreement", "Operation").forEach(topic -> topics.put(topic, new ArrayList<>()));
        commands.forEach((name, command) -> {
            if (!EVERYDAY.contains(name)) {
                requireNonNull(topics.get(topic(name, command.getCommand()))).add(name);
            }
        });
        return topics.entrySet().stream()
                .map(topic -> rows(topic.getKey(), topic.getValue()))
                .collect(joining("\n"));
    }

    private static String topic(String name, Object command) {
        if (List.of("patterns", "export", "import").contains(name)) {
            return "Operation";
        }
        if (List.of("revoke", "revocations", "ca").contains(name)) { // beside verify, which reads their files
            return "Agreement";
        }
        return switch (command.getClass().getPackageName().replaceAll(".*\\.", "")) {
            case "kv", "merging" -> "State";
            case "swarm", "service", "event", "aggregate" -> "Swarm";
            case "ledger", "voting" -> "Agreement";
            default -> "Operation";
        };
    }

    private static String rows(String topic, List<String> names) {
        int fitting = names.size();
        while (row(topic, String.join(" ", names.subList(0, fitting))).length() > WIDTH) {
            fitting--;
        }
        return row(topic, String.join(" ", names.subList(0, fitting)))
                + (fitting == names.size() ? "" : "\n" + rows("", names.subList(fitting, names.size())));
    }

    private static String row(String name, String text) {
        return "  %-10s  %s".formatted(name, text);
    }
}
