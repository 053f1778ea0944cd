package io.murmur.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * What differs between a JVM and the native executable. No other code may ask on which of them it runs. The executable
 * provides its implementation as a service.
 */
public interface Platform {
    /** A constant in the executable, whose builder therefore drops the code that only a JVM runs. */
    Platform CURRENT = ServiceLoader.load(Platform.class, Platform.class.getClassLoader())
            .findFirst()
            .orElseGet(Jvm::new);

    /** The heap pool for long-lived objects, after its last collection. */
    record OldGeneration(String name, long usedBytes, long limitBytes) {}

    /** Returns the directory of the installation. It is meaningless in a checkout. */
    Path home();

    /** Returns the command that runs another entry point of Murmur. Only a JVM uses the options. */
    List<String> command(Class<?> main, List<String> jvmOptions) throws IOException;

    /** Returns whether it can load code that is chosen at run time: users' jars, and optional libraries. */
    boolean loadsCode();

    /** Returns whether it returns unused heap after a load by itself. */
    boolean trimsItsHeap();

    /** Returns the heap that objects take for each byte that they take on a JVM, for which limits are calibrated. */
    double objectScale();

    /** Empty if the collector does not report it. */
    Optional<OldGeneration> oldGeneration();

    /** Returns the names of the signals that tools send, and that neither an agent nor its runtime uses. */
    List<String> unusedSignals();

    /** Returns the environment variable in which users set {@code -Xmx}. */
    String optionsVariable();
}
