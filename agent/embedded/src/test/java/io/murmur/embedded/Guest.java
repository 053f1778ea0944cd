package io.murmur.embedded;

import io.murmur.protocol.testing.Eventually;
import java.security.Security;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.logging.Logger;

/** An application that runs two agents, in a JVM of its own. Fails if they leave a trace in that JVM. */
final class Guest {
    private Guest() {}

    public static void main(String[] arguments) throws Exception {
        var _ = TimeZone.getDefault(); // the JDK sets a property when it first needs the zone
        String before = globals();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        String key = EmbeddedAgent.newKey();
        EmbeddedAgent.Builder builder =
                EmbeddedAgent.builder().bind("127.0.0.1:0").key(key);
        try (EmbeddedAgent ada = builder.name("ada").start();
                EmbeddedAgent ben = builder.name("ben").seeds(ada.address()).start()) {
            Eventually.until(() -> ada.call(context -> context.put("greeting", "hello")));
            Eventually.until(() -> ben.call(context -> context.get("greeting") != null));
            if (ada.api() != null || !globals().equals(before)) {
                throw new AssertionError(before + " became " + globals() + ", API " + ada.api());
            }
        }
        Eventually.read(
                () -> Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !threads.contains(thread))
                        .map(Thread::getName)
                        .filter(name -> !name.matches("ForkJoinPool.*|VirtualThread.*")) // the JDK's shared pools
                        .toList(),
                List::isEmpty);
    }

    private static String globals() {
        Logger root = Logger.getLogger("");
        return List.of(
                        new TreeMap<>(System.getProperties()),
                        List.of(Security.getProviders()),
                        List.of(root.getHandlers()),
                        root.getHandlers()[0].getFormatter(),
                        root.getLevel(),
                        String.valueOf(Thread.getDefaultUncaughtExceptionHandler()))
                .toString();
    }
}
