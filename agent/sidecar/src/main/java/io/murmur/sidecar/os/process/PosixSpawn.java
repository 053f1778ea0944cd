package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code posix_spawnp}. The child leads a new process group, has an empty signal mask, and inherits only
 * descriptors 0 to 2, and those that it is given.
 */
final class PosixSpawn implements AutoCloseable {
    private static final int SETPGROUP = 0x02;
    private static final int SETSIGMASK = 0x08;
    private static final int MAC_CLOEXEC_DEFAULT = 0x4000;
    private static final int O_RDWR = 2;
    private static final String CLOSE_FROM = "posix_spawn_file_actions_addclosefrom_np";

    /** Large enough for the opaque types of any C library. */
    private static final int OPAQUE_BYTES = 1024;

    static final Charset CHARSET = charset();

    private final Arena arena = Arena.ofConfined();
    private final long actions = opaque();
    private final long attributes = opaque();

    PosixSpawn() {
        Libc.call("posix_spawn_file_actions_init", actions);
        Libc.call("posix_spawnattr_init", attributes);
    }

    /**
     * Returns the charset with which the JVM decoded its own arguments, but UTF-8 for ASCII, which would turn
     * configured text into question marks.
     */
    private static Charset charset() {
        Charset ofLocale = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);
        return ofLocale.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : ofLocale;
    }

    void inherit(int stream) throws IOException {
        if (Libc.MAC) {
            require("posix_spawn_file_actions_addinherit_np", actions, stream);
        }
    }

    void discard(int stream) throws IOException {
        require("posix_spawn_file_actions_addopen", actions, stream, string("/dev/null"), O_RDWR, 0);
    }

    void connect(int stream, PipeEnd end) throws IOException {
        require("posix_spawn_file_actions_adddup2", actions, end.descriptor(), stream);
    }

    /** Starts a command and returns its process id. With descriptors, it also gets the caller's limit of them. */
    int start(List<String> command, Map<String, String> environment, @Nullable Descriptors passed) throws IOException {
        closeOtherDescriptors(passed == null ? Descriptors.NONE : passed);
        require("posix_spawnattr_setsigmask", attributes, opaque()); // all zeros: the empty set
        require("posix_spawnattr_setflags", attributes, SETPGROUP | SETSIGMASK | (Libc.MAC ? MAC_CLOEXEC_DEFAULT : 0));
        MemorySegment pid = arena.allocate(JAVA_INT);
        long variables = variables(environment);
        int error = spawn(pid, command, variables, passed != null);
        if (error == Libc.ENOEXEC) { // a script without #! runs in sh, as with execvp
            List<String> inShell = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$0\" \"$@\""));
            inShell.addAll(command);
            error = spawn(pid, inShell, variables, passed != null) == 0 ? 0 : error;
        }
        if (error != 0) {
            throw new ChildProcess.CannotRunException(command.getFirst(), error);
        }
        return pid.get(JAVA_INT, 0);
    }

    private int spawn(MemorySegment pid, List<String> command, long variables, boolean wrapped) throws IOException {
        long[] argv = new long[command.size() + 1];
        for (int i = 0; i < command.size(); i++) {
            argv[i] = string(command.get(i));
        }
        IntSupplier spawn =
                () -> Libc.call("posix_spawnp", pid.address(), argv[0], actions, attributes, array(argv), variables)
                        .asInt();
        return wrapped ? CallerState.withOpenFiles(spawn) : spawn.getAsInt();
    }

    private void closeOtherDescriptors(Descriptors passed) throws IOException {
        if (Libc.MAC) {
            return;
        }
        boolean closesFrom = Libc.symbol(CLOSE_FROM).isPresent(); // not in musl, or glibc before 2.34
        Descriptors open = closesFrom && passed.targets().isEmpty() ? Descriptors.NONE : Descriptors.open();
        Set<Integer> kept = open.retaining(passed).targets().keySet();
        int last = (closesFrom ? kept : open.targets().keySet()).stream().reduce(2, Math::max);
        for (int descriptor = 3; descriptor <= last; descriptor++) {
            if (!kept.contains(descriptor)) { // one that is not open is ignored
                require("posix_spawn_file_actions_addclose", actions, descriptor);
            }
        }
        if (closesFrom) {
            require(CLOSE_FROM, actions, last + 1);
        }
    }

    private long variables(Map<String, String> environment) throws IOException {
        long[] variables = new long[environment.size() + 1];
        int count = 0;
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            String name = variable.getKey();
            // An inherited value keeps its bytes, which need not be text in any encoding. getenv points into
            // NAME=value.
            long inherited = variable.getValue().equals(System.getenv(name))
                    ? Libc.call("getenv", string(name)).value()
                    : 0;
            variables[count++] = inherited == 0
                    ? string(name + "=" + variable.getValue())
                    : inherited - name.getBytes(CHARSET).length - 1;
        }
        return array(variables);
    }

    private long string(String text) throws IOException {
        if (text.indexOf('\0') >= 0) {
            throw new IOException("a command's arguments and variables cannot contain NUL");
        }
        byte[] bytes = Objects.requireNonNullElse(CallerState.bytesOf(text), text.getBytes(CHARSET));
        return arena.allocateFrom(JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1))
                .address();
    }

    private long array(long[] pointers) {
        return arena.allocateFrom(JAVA_LONG, pointers).address();
    }

    private long opaque() {
        return arena.allocate(OPAQUE_BYTES, 16).address();
    }

    private static void require(String function, long... arguments) throws IOException {
        int error = Libc.call(function, arguments).asInt();
        if (error != 0) {
            throw new IOException(function + ": " + Libc.describe(error));
        }
    }

    @Override
    public void close() {
        Libc.call("posix_spawn_file_actions_destroy", actions);
        Libc.call("posix_spawnattr_destroy", attributes);
        arena.close();
    }
}
