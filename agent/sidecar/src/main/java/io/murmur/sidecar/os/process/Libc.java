package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls non-variadic C library functions with up to six integer or pointer arguments.
 *
 * <p>On x86-64 and AArch64 such arguments are passed in registers, and a function ignores those that it does not
 * declare, so one method handle serves all functions. Linking a handle for each signature would slow down startup,
 * and the native executable needs metadata for each.
 */
@SuppressWarnings("restricted")
public final class Libc {
    public static final boolean MAC = System.getProperty("os.name", "").startsWith("Mac");

    static final int ENOENT = 2;
    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int ENOEXEC = 8;

    private static final Map<String, Optional<MemorySegment>> SYMBOLS = new ConcurrentHashMap<>();
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"));

    private Libc() {}

    /**
     * A function's return value. {@code value} is for pointers and sizes; {@code errno} is valid only after a failure.
     */
    public record Result(long value, int errno) {
        public int asInt() {
            return (int) value;
        }
    }

    /** Calls a function, retrying on EINTR. */
    public static Result call(String function, long... arguments) {
        MemorySegment address = symbol(function).orElseThrow(() -> new UnsatisfiedLinkError(function));
        long[] all = Arrays.copyOf(arguments, 6);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            Result result;
            do {
                long value = (long) CALL.invokeExact(address, state, all[0], all[1], all[2], all[3], all[4], all[5]);
                result = new Result(value, state.get(JAVA_INT, 0));
            } while (result.asInt() == -1 && result.errno() == EINTR);
            return result;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("a native call cannot throw", e);
        }
    }

    static Optional<MemorySegment> symbol(String name) {
        return SYMBOLS.computeIfAbsent(name, Linker.nativeLinker().defaultLookup()::find);
    }

    static String describe(int errno) {
        return string(call("strerror", errno).value());
    }

    static String string(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Integer.MAX_VALUE).getString(0);
    }
}
