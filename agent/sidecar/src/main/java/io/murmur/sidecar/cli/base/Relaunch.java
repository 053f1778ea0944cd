package io.murmur.sidecar.cli.base;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;

/** Replaces this process with another JVM of Murmur. It keeps its id, streams and environment. */
public final class Relaunch {
    /** The launcher's path. The container image has no launcher. */
    private static final String LAUNCHER = "murmur.launcher";

    private static volatile List<String> arguments = List.of();

    private Relaunch() {}

    /** Records the arguments of this process, which its replacement gets too. */
    public static void startedWith(String... given) {
        arguments = List.of(given);
    }

    /** Continues as another command. Returns if there is no launcher; the caller must then run that command itself. */
    public static void continueAs(List<String> command) {
        arguments = List.copyOf(command);
        String launcher = System.getProperty(LAUNCHER);
        if (launcher != null) {
            execute(List.of(launcher));
        }
    }

    /** Executes a program with its first arguments, followed by this process's. */
    static void execute(List<String> program) {
        List<String> words = Stream.concat(program.stream(), arguments.stream()).toList();
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding"));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment argv = arena.allocate(ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                argv.setAtIndex(ADDRESS, i, arena.allocateFrom(JAVA_BYTE, (words.get(i) + "\0").getBytes(charset)));
            }
            Libc.call("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS), argv.get(ADDRESS, 0), argv);
        }
        throw new Failure(Failure.MISUSE, "cannot execute " + words.getFirst());
    }
}
