package io.murmur.sim;

import java.io.PrintWriter;
import java.io.Writer;

/** The simulator's command line, run in the test's process. */
final class Simulator {
    private Simulator() {}

    /** Writes both standard output and standard error to {@code out}, and returns the exit code. */
    static int run(Writer out, String... arguments) {
        PrintWriter writer = new PrintWriter(out);
        return Main.command().setOut(writer).setErr(writer).execute(arguments);
    }
}
