package io.murmur.sidecar.cli.base;

import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Chooses the exit code of a deletion that finds nothing. The defaults differ, and scripts rely on them. */
public final class MissingOption {
    private enum Outcome {
        OK,
        FAIL
    }

    @Option(
            names = "--if-missing",
            paramLabel = "RESULT",
            description =
                    "If there is nothing to delete, ok exits with 0 and fail with 1 (default: fail, but ok in the ledger and with --prefix).")
    private @Nullable Outcome outcome;

    /** Runs a deletion that the agent rejects if it finds nothing, and returns the exit code. */
    public int run(ApiCommand command, Runnable deletion) {
        try {
            deletion.run();
        } catch (Failure e) {
            if (outcome != Outcome.OK || !e.is("not-found")) {
                throw e;
            }
            command.warn(String.valueOf(e.getMessage()));
        }
        return 0;
    }

    /** Runs a deletion with a condition, which a missing key fails unless the user accepts that it is missing. */
    public int runIfPresent(ApiCommand command, Runnable read, IntSupplier deletion) {
        try {
            return deletion.getAsInt();
        } catch (Failure e) {
            if (outcome != Outcome.OK) {
                throw e;
            }
            return run(command, () -> {
                read.run();
                throw e;
            });
        }
    }

    /** Returns the exit code of a deletion that the agent accepts even if it finds nothing. */
    public int exitCode(boolean found) {
        return found || outcome != Outcome.FAIL ? 0 : Failure.NEGATIVE;
    }
}
