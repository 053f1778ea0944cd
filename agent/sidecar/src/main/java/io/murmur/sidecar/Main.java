package io.murmur.sidecar;

import io.murmur.sidecar.cli.Murmur;
import io.murmur.sidecar.cli.base.Relaunch;
import io.murmur.sidecar.feature.log.LastingLog;
import io.murmur.sidecar.os.process.CommandSupervisor;

/** The entry point of {@code murmur}. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        System.setProperty(LastingLog.PROPERTY, LastingLog.class.getName());
        // Only the launcher reads this variable, and the container image has no shell to run it.
        if (Boolean.getBoolean("murmur.image") && System.getenv("MURMUR_JAVA_OPTS") != null) {
            System.err.println("murmur: MURMUR_JAVA_OPTS has no effect in this image; set JDK_JAVA_OPTIONS instead");
        }
        Relaunch.startedWith(arguments);
        int code = Murmur.run(arguments);
        if (code > 128) { // other commands start sooner without the C library
            CommandSupervisor.passOnInterrupt(code);
        }
        System.exit(code);
    }
}
