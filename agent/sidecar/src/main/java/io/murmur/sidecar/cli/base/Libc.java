package io.murmur.sidecar.cli.base;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;

/** Calls functions of the C library that return an int. */
final class Libc {
    private Libc() {}

    @SuppressWarnings("restricted") // the launcher enables native access
    static int call(String function, FunctionDescriptor signature, Object... arguments) {
        Linker linker = Linker.nativeLinker();
        try {
            return (Integer) linker.downcallHandle(linker.defaultLookup().findOrThrow(function), signature)
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
