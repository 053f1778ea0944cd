package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.os.process.SignalHandlers;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Handles SIGHUP, which has two meanings: an operator sends it to request a reload, and a closing terminal sends it to
 * stop its programs.
 */
final class HangUpHandler {
    private final boolean inTerminal = hasTerminal();
    private final Runnable reload;

    private HangUpHandler(Runnable reload) {
        this.reload = reload;
    }

    /** Runs {@code reload} on each SIGHUP, or exits if the controlling terminal has closed. */
    static void handle(Runnable reload) {
        SignalHandlers.handle("HUP", new HangUpHandler(reload)::onSignal);
    }

    private void onSignal() {
        if (inTerminal && !hasTerminal()) {
            System.exit(0);
        }
        reload.run();
    }

    private static boolean hasTerminal() {
        try (InputStream terminal = new FileInputStream("/dev/tty")) {
            return terminal.available() >= 0;
        } catch (IOException e) {
            return false;
        }
    }
}
