package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.murmur.config.ConfigReader;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What this process had from its caller, for its children. A shell drops and overwrites variables, the launcher sets
 * some for the JVM, and both runtimes raise the limit of open files. So the launcher and {@code start.c} save them first.
 */
final class CallerState {
    /** Followed by 0, 1 and so on: the parts of the environment in base64, since one variable holds only 128 KiB. */
    private static final String ENVIRONMENT = ConfigReader.CALLER_PREFIX + "ENVIRONMENT_";

    private static final String OPEN_FILES = ConfigReader.CALLER_PREFIX + "OPEN_FILES";
    private static final int RLIMIT_NOFILE = Libc.MAC ? 8 : 7;

    /** Each saved {@code NAME=value} with its bytes, which need not be text in any encoding. */
    private static final Map<String, byte[]> SAVED = saved();

    private CallerState() {}

    private static Map<String, byte[]> saved() {
        StringBuilder encoded = new StringBuilder();
        for (int part = 0; System.getenv(ENVIRONMENT + part) != null; part++) {
            encoded.append(System.getenv(ENVIRONMENT + part));
        }
        Map<String, byte[]> saved = new HashMap<>();
        String all = new String(Base64.getDecoder().decode(encoded.toString()), StandardCharsets.ISO_8859_1);
        for (String variable : all.split("\0", -1)) {
            byte[] bytes = variable.getBytes(StandardCharsets.ISO_8859_1);
            if (variable.indexOf('=') > 0) {
                saved.put(new String(bytes, PosixSpawn.CHARSET), bytes);
            }
        }
        return saved;
    }

    /** Returns a mutable copy. */
    static Map<String, String> environment() {
        Map<String, String> environment =
                new HashMap<>(System.getenv(ENVIRONMENT + 0) == null ? System.getenv() : Map.of());
        SAVED.keySet().stream().map(each -> each.split("=", 2)).forEach(each -> environment.put(each[0], each[1]));
        environment.keySet().removeIf(name -> name.startsWith(ConfigReader.CALLER_PREFIX));
        return environment;
    }

    /** The runtime opens its own files before any code runs. Without a launcher, they cannot be told apart. */
    static boolean mayHavePassed(int descriptor) {
        String passed = System.getenv(ConfigReader.CALLER_PREFIX + "DESCRIPTORS");
        return passed == null || passed.contains(" " + descriptor + " ");
    }

    /** Returns null unless the caller had this {@code NAME=value}. */
    static byte @Nullable [] bytesOf(String variable) {
        return SAVED.get(variable);
    }

    /** Spawns a child with the caller's limit. That applies to this whole process meanwhile, so it must have few files. */
    static int withOpenFiles(IntSupplier spawn) {
        String given = System.getenv().getOrDefault(OPEN_FILES, "");
        if (!given.matches("\\d{1,18}")) {
            return spawn.getAsInt();
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment own = arena.allocate(JAVA_LONG, 2);
            Libc.call("getrlimit", RLIMIT_NOFILE, own.address());
            MemorySegment callers = arena.allocateFrom(JAVA_LONG, Long.parseLong(given), own.getAtIndex(JAVA_LONG, 1));
            Libc.call("setrlimit", RLIMIT_NOFILE, callers.address());
            try {
                return spawn.getAsInt();
            } finally {
                Libc.call("setrlimit", RLIMIT_NOFILE, own.address());
            }
        }
    }
}
