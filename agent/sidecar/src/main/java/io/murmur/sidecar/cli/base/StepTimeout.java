package io.murmur.sidecar.cli.base;

import io.murmur.config.ConfigDuration;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option of a command that changes the whole swarm in several steps, and waits for each. */
public final class StepTimeout {
    private static final Duration POLL = Duration.ofMillis(500);

    /** How long a step may take before the command says what it waits for, and again after that. */
    private static final Duration REMARK = Duration.ofSeconds(10);

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for each step (default: ${DEFAULT-VALUE}).")
    private String timeout = "2m";

    /** One attempt at a step. */
    @FunctionalInterface
    public interface Attempt {
        /** Returns what the step still waits for, or the empty string once it is done. */
        String obstacle() throws IOException, InterruptedException;
    }

    /** Parses the value of an option. */
    public static Duration duration(String option, String value) {
        return parse(value, option + " must be a duration such as 30s or 5m, not " + value);
    }

    /** Parses a duration, or fails as a misuse with the given message. */
    public static Duration parse(String value, String message) {
        try {
            return Duration.ofNanos(ConfigDuration.parse(value).nanos());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw Failure.misuse(message);
        }
    }

    /** Returns the value of {@code --timeout}. */
    public Duration timeout() {
        return duration("--timeout", timeout);
    }

    /**
     * Repeats an attempt until it succeeds, also if the agent is busy. Throws a {@link Failure} at the timeout.
     *
     * @param advice what the operator can do then
     */
    public void await(ApiCommand command, String advice, Attempt attempt) throws IOException, InterruptedException {
        String obstacle = obstacleAfterWaiting(command, attempt);
        if (!obstacle.isEmpty()) {
            throw Failure.negative("not finished after " + timeout + ": " + obstacle + ". " + advice);
        }
    }

    /** Waits as {@link #await} does, and returns the last obstacle; empty if the step is done. */
    public String obstacleAfterWaiting(ApiCommand command, Attempt attempt) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        long remarkedNanos = startNanos;
        while (true) {
            String obstacle = once(attempt);
            long nowNanos = System.nanoTime();
            if (obstacle.isEmpty() || nowNanos - startNanos >= timeout().toNanos()) {
                return obstacle;
            }
            if (nowNanos - remarkedNanos >= REMARK.toNanos()) {
                remarkedNanos = nowNanos;
                command.warn("waiting: " + Display.line(obstacle));
            }
            Thread.sleep(POLL);
        }
    }

    private static String once(Attempt attempt) throws IOException, InterruptedException {
        try {
            return attempt.obstacle();
        } catch (Failure e) {
            if (Stream.of("busy", "not-running", "joining", "not-admitted").anyMatch(e::is)) {
                return String.valueOf(e.getMessage());
            }
            throw e.code() == Failure.UNREACHABLE
                    ? new Failure(e.code(), e.getMessage() + ". The change is unfinished: run this command again")
                    : e;
        }
    }
}
