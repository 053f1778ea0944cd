package io.murmur.sidecar.os.process;

import java.lang.reflect.Proxy;

/** Installs Java handlers for signals. */
public final class SignalHandlers {
    private SignalHandlers() {}

    /**
     * Runs {@code action} on each signal with this name, such as {@code HUP}. Returns a task that restores the previous
     * handler. Does nothing if the JVM does not handle the signal, as with {@code -Xrs}.
     */
    public static Runnable handle(String name, Runnable action) {
        try {
            // Reflection avoids a compiler warning about these types that cannot be suppressed.
            Class<?> type = Class.forName("sun.misc.SignalHandler");
            Object handler =
                    Proxy.newProxyInstance(SignalHandlers.class.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> {
                        action.run();
                        return null;
                    });
            Object previous = install(name, handler);
            return () -> {
                try {
                    install(name, previous);
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("cannot restore the handler of SIG" + name, e);
                }
            };
        } catch (ReflectiveOperationException e) {
            return () -> {};
        }
    }

    private static Object install(String name, Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        return signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
                .invoke(null, signal.getConstructor(String.class).newInstance(name), handler);
    }
}
