package io.murmur.sidecar.feature.log;

import java.util.logging.LogManager;

/**
 * A log manager that keeps working during shutdown. The JDK's own removes its handlers as soon as shutdown starts, but
 * an agent still logs while it leaves the swarm. The system property {@value #PROPERTY} must name this class before
 * anything is logged.
 */
public final class LastingLog extends LogManager {
    /**
     * The system property that names the log manager. Set it without initialising this class, whose superclass reads it
     * on load.
     */
    public static final String PROPERTY = "java.util.logging.manager";

    private static volatile boolean resetDisabled;

    /** Called by the JDK. */
    public LastingLog() {}

    /** Makes all later resets no-ops. */
    static void disableReset() {
        resetDisabled = true;
    }

    @Override
    public void reset() {
        if (!resetDisabled) {
            super.reset();
        }
    }
}
