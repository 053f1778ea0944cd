package io.murmur.sidecar.process;

import java.lang.reflect.Proxy;

/** Handles signals in Java. */
public final class SignalHandlers {
    private SignalHandlers() {}

    /**
     * Runs an action at each signal of a name such as {@code HUP}, and returns what restores the previous handler. Does nothing
     * if the JVM leaves that signal alone, as with {@code -Xrs}.
     */
    public static Runnable handle(String name, Runnable action) {
        try {
            // The compiler warns of each direct use of these types, and the warning cannot be suppressed.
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
                    throw new LinkageError("the handler of SIG" + name + " cannot be restored", e);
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
