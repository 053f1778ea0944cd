package io.murmur.sidecar.cli.admin;

import io.murmur.sidecar.process.SignalHandlers;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The signal SIGHUP. An operator sends it to have a daemon read its configuration again. A terminal that closes sends it to the
 * programs that were started there, to end them.
 */
final class HangUp {
    private final boolean inTerminal = hasTerminal();
    private final Runnable reload;

    private HangUp(Runnable reload) {
        this.reload = reload;
    }

    /** Reads the configuration again at each signal, but ends the process when its terminal has closed. */
    static void handle(Runnable reload) {
        SignalHandlers.handle("HUP", new HangUp(reload)::signalled);
    }

    private void signalled() {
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
