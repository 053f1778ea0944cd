package io.murmur.sidecar.cli.base;

import java.time.Duration;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The option of a command that prints a sum or a count. */
public final class PartialOption {
    /** A new or changing tree is usually whole again by then. */
    private static final Duration RETRIES = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Option(names = "--partial", description = "Accept figures that cover only a part of the swarm.")
    private boolean partial;

    /** Adds the option to a path. */
    public String addTo(String path) {
        return partial ? path + (path.contains("?") ? "&" : "?") + "partial=true" : path;
    }

    /** Sends a request with the option, and repeats it for a while if the agent refuses a partial answer. */
    public String get(String path, UnaryOperator<String> request) throws InterruptedException {
        for (long startNanos = System.nanoTime(); ; Thread.sleep(PAUSE)) {
            try {
                return request.apply(addTo(path));
            } catch (Failure failure) {
                if (!failure.is("partial") || System.nanoTime() - startNanos >= RETRIES.toNanos()) {
                    throw failure;
                }
            }
        }
    }
}
