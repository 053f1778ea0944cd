package io.murmur.embedded.bench;

import io.murmur.embedded.EmbeddedAgent;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Measures the start and the memory of an embedded agent that joins a swarm, on Linux. Fresh JVMs with and without the
 * agent run in turns, with the class path that an application gets. Prints the medians.
 *
 * <p>Arguments: the published jar, a file with the class path of its dependencies, and any options for the JVMs.
 */
public final class Footprint {
    private static final int TURNS = Integer.getInteger("turns", 5);

    private Footprint() {}

    public static void main(String[] arguments) throws Exception {
        Logger.getLogger("").setLevel(Level.WARNING);
        Path own = Path.of(Application.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String classPath = String.join(
                File.pathSeparator,
                own.toString(),
                arguments[0],
                Files.readString(Path.of(arguments[1])).strip());
        List<String> options = List.of(arguments).subList(2, arguments.length);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", classPath, Application.class.getName()));
        Map<String, List<Double>> without = new LinkedHashMap<>();
        Map<String, List<Double>> with = new LinkedHashMap<>();
        String key = EmbeddedAgent.newKey();
        try (EmbeddedAgent seed = EmbeddedAgent.builder()
                .name("seed")
                .bind("127.0.0.1:0")
                .key(key)
                .start()) {
            for (int turn = 0; turn < TURNS; turn++) {
                measure(command, List.of(), without);
                measure(command, List.of(seed.address(), key), with);
            }
        }
        System.out.printf("medians of %d JVMs each, options: %s%n", TURNS, options);
        System.out.printf("%-38s %8s %8s %8s%n", "", "without", "with", "added");
        with.forEach((figure, values) -> {
            double base = median(without.getOrDefault(figure, List.of(0.0)));
            System.out.printf("%-38s %8.1f %8.1f %8.1f%n", figure, base, median(values), median(values) - base);
        });
    }

    private static void measure(List<String> command, List<String> arguments, Map<String, List<Double>> figures)
            throws IOException, InterruptedException {
        List<String> whole = new ArrayList<>(command);
        whole.addAll(arguments);
        Process process = new ProcessBuilder(whole).redirectErrorStream(true).start();
        List<String> lines = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            throw new IOException("the measured JVM failed:\n" + String.join("\n", lines));
        }
        for (String line : lines) {
            String[] parts = line.split("\t", -1);
            if (parts.length == 2 && !parts[0].isEmpty()) {
                figures.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(Double.valueOf(parts[1]));
            }
        }
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
