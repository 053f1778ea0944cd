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

/**
 * Puts the ledger's jar on the class path of an installed agent that needs it.
 *
 * <p>An agent starts without that jar, since only its configuration tells whether it has a ledger. A JVM cannot change
 * its AOT cache, and the cache does not cover custom class loaders. So the process replaces itself with a JVM that has
 * the ledger's jar and cache. It keeps its id, streams, environment and arguments.
 */
public final class LedgerJar {
    /** The program that starts that JVM, and its first argument, separated by a colon. The launcher sets it. */
    private static final String COMMAND = "murmur.withLedger";

    private static final String CONTENT = "io/murmur/ledger/node/LedgerNode.class";

    private static volatile List<String> arguments = List.of();

    private LedgerJar() {}

    /** Records the arguments of this process, which its replacement gets too. */
    public static void startedWith(String... given) {
        arguments = List.of(given);
    }

    /** Replaces this process if it was started without the jar, and otherwise returns. Call it before any effect. */
    public static void load() {
        String command = System.getProperty(COMMAND);
        if (command != null) {
            execute(Stream.concat(Stream.of(command.split(":")), arguments.stream())
                    .toList());
        }
    }

    /** Like {@link #load}, but fails if the jar is missing. */
    public static void require() {
        load();
        if (LedgerJar.class.getClassLoader().getResource(CONTENT) == null) {
            throw new Failure(
                    Failure.MISUSE, "the ledger needs lib/ledger.jar, which is missing or damaged; reinstall Murmur");
        }
    }

    private static void execute(List<String> words) {
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding"));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment argv = arena.allocate(ADDRESS, words.size() + 1L);
            for (int i = 0; i < words.size(); i++) {
                argv.setAtIndex(ADDRESS, i, arena.allocateFrom(JAVA_BYTE, (words.get(i) + "\0").getBytes(charset)));
            }
            Libc.call("execv", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS), argv.get(ADDRESS, 0), argv);
        }
        throw new Failure(Failure.MISUSE, "cannot execute " + words.getFirst() + " to load the ledger");
    }
}
