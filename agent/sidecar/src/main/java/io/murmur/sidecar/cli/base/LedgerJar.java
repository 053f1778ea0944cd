package io.murmur.sidecar.cli.base;

import io.murmur.config.Platform;
import java.util.List;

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

    private LedgerJar() {}

    /** Replaces this process if it was started without the jar, and otherwise returns. Call it before any effect. */
    public static void load() {
        String command = System.getProperty(COMMAND);
        if (command != null) {
            Relaunch.execute(List.of(command.split(":")));
        }
    }

    /** Like {@link #load}, but fails if the jar is missing. */
    public static void require() {
        SlimImage.refuse("ledger");
        load();
        // The AOT cache has the class even without its jar, so look for the file.
        if (Platform.CURRENT.loadsCode() && LedgerJar.class.getClassLoader().getResource(CONTENT) == null) {
            throw Failure.misuse("the ledger needs lib/ledger.jar, which is missing or damaged; reinstall Murmur");
        }
    }
}
