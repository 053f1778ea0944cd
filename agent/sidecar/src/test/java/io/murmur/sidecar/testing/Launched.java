package io.murmur.sidecar.testing;

import io.murmur.sidecar.Main;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts agent processes on the test's own class path, or with the command that {@code -Dmurmur.installed} names. */
public final class Launched {
    static final String INSTALLED = System.getProperty("murmur.installed", "");

    private Launched() {}

    /**
     * Starts {@code murmur agent}.
     *
     * @param settings environment variables
     * @param options command-line options
     */
    public static Program start(Path folder, String name, Map<String, String> settings, String... options)
            throws IOException {
        List<String> command = murmur(List.of(), "agent", "--name", name);
        command.addAll(List.of(options));
        return Program.start(name, folder, command, settings);
    }

    /** Returns the command line of a process that runs {@code murmur}, as a mutable list. */
    public static List<String> murmur(List<String> jvmOptions, String... arguments) {
        if (INSTALLED.isEmpty()) {
            return murmur(classPath(), jvmOptions, arguments);
        }
        List<String> command = new ArrayList<>();
        // An installation tunes its own runtime, and the native one warns of such options.
        String options =
                jvmOptions.stream().filter(option -> !option.startsWith("-XX:")).collect(Collectors.joining(" "));
        if (!options.isEmpty()) {
            command.addAll(List.of("env", "MURMUR_JAVA_OPTS=" + options));
        }
        command.add(INSTALLED);
        command.addAll(List.of(arguments));
        return command;
    }

    public static List<String> murmur(String classPath, List<String> jvmOptions, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath, Main.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    public static String classPath() {
        return Main.class.getClassLoader() instanceof URLClassLoader loader
                ? Stream.of(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(File.pathSeparator))
                : String.valueOf(System.getProperty("java.class.path"));
    }
}
