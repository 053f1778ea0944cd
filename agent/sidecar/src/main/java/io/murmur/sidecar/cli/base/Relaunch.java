package io.murmur.sidecar.cli.base;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import io.murmur.sidecar.os.process.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Replaces this process with another one of Murmur. It keeps its id, streams and environment. */
public final class Relaunch {
    /** The path of the launcher, or of the native executable. The JVM's container image has neither. */
    private static final String LAUNCHER = "murmur.launcher";

    private static volatile List<String> arguments = List.of();

    private Relaunch() {}

    /** Records the arguments of this process, which its replacement gets too. */
    public static void startedWith(String... given) {
        arguments = List.of(given);
    }

    /**
     * Continues as another command. If this returns, the caller must run that command itself.
     *
     * @param hasSecret whether the present arguments must disappear, which is worth a second JVM even without a launcher
     */
    public static void continueAs(List<String> command, boolean hasSecret) {
        String launcher = System.getProperty(LAUNCHER);
        List<String> program = launcher != null ? List.of(launcher) : hasSecret ? ownJvm() : List.of();
        arguments = List.copyOf(command);
        if (!program.isEmpty()) {
            execute(program);
        }
    }

    /** Repeats this command with some of its arguments in a variable, because other users can read arguments. */
    public static void hideInVariable(List<String> secret, String variable) {
        List<String> rest = new ArrayList<>(arguments);
        if (secret.stream().allMatch(rest::remove)) {
            try (Arena arena = Arena.ofConfined()) {
                long value = arena.allocateFrom(String.join(" ", secret)).address();
                Libc.call("setenv", arena.allocateFrom(variable).address(), value, 1);
            }
            continueAs(rest, true);
        }
    }

    /** Returns this process's command line up to its arguments, with all JVM options. Empty if it is unknown. */
    private static List<String> ownJvm() {
        List<String> words;
        try {
            // ProcessHandle omits the arguments of a long command line.
            words = List.of(new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), charset()).split("\0", -1));
        } catch (IOException e) {
            return List.of();
        }
        int end = words.size() - 1;
        int first = end - arguments.size();
        if (arguments.isEmpty() || first < 1 || !words.subList(first, end).equals(arguments)) {
            return List.of();
        }
        return Stream.concat(Stream.of(System.getProperty("java.home") + "/bin/java"), words.subList(1, first).stream())
                .toList();
    }

    private static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding"));
    }

    /** Executes a program with its first arguments, followed by this process's. */
    static void execute(List<String> program) {
        List<String> words = Stream.concat(program.stream(), arguments.stream()).toList();

        try (Arena arena = Arena.ofConfined()) {
            MemorySegment argv = arena.allocate(ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                argv.setAtIndex(ADDRESS, i, arena.allocateFrom(JAVA_BYTE, (words.get(i) + "\0").getBytes(charset())));
            }
            Libc.call("execv", argv.get(ADDRESS, 0).address(), argv.address());
        }
        throw Failure.misuse("cannot execute " + words.getFirst());
    }
}
