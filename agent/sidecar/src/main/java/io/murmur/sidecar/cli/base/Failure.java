package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Aborts a command with a message and an exit code. */
public final class Failure extends RuntimeException {
    /** The result is negative, or the agent rejected the request. */
    public static final int NEGATIVE = 1;
    /** The arguments or the configuration are invalid. */
    public static final int MISUSE = 2;
    /** The agent is unreachable, or the ledger has no quorum. */
    public static final int UNREACHABLE = 3;
    /** The output could not be written. */
    public static final int UNWRITABLE = 4;
    /** A call ran, and its worker reported an error. */
    public static final int CALL_FAILED = 5;
    /** A call has no response, and may have run. */
    public static final int CALL_UNKNOWN = 6;

    /** The only kind of failure with a multi-line message, one line for each error. */
    private static final String CONFIGURATION = "configuration";

    private final int code;
    private final String type;
    private Duration retryAfter = Duration.ofSeconds(1);

    public Failure(int code, String message) {
        this(code, message, "");
    }

    /**
     * Converts an error response. Without a quorum the ledger has not rejected the request, so scripts get a different
     * exit code.
     */
    public Failure(Problem problem) {
        this(
                Stream.of("no-quorum", "outcome-unknown", "no-gateway", "not-running", "internal")
                                .anyMatch(kind -> type(kind).equals(problem.type()))
                        ? UNREACHABLE
                        : NEGATIVE,
                problem.title() + ": " + problem.detail(),
                problem.type());
    }

    private Failure(int code, String message, String type) {
        super(message, null, false, false);
        this.code = code;
        this.type = type;
    }

    /** Returns a failure with the code {@link #NEGATIVE}. */
    public static Failure negative(String message) {
        return new Failure(NEGATIVE, message);
    }

    /** Returns a failure with the code {@link #MISUSE}. */
    public static Failure misuse(String message) {
        return new Failure(MISUSE, message);
    }

    /** Returns the failure for an invalid configuration, given one error on each line. */
    public static Failure ofConfiguration(String errors) {
        return new Failure(MISUSE, "invalid configuration\n" + errors, type(CONFIGURATION));
    }

    /**
     * Returns the lines to print. Except in configuration errors, a line break is part of a key or name, and is
     * escaped.
     */
    public List<String> lines() {
        String message = String.valueOf(getMessage());
        return is(CONFIGURATION) ? message.lines().toList() : List.of(message);
    }

    private static String type(String kind) {
        return "urn:murmur:problem:" + kind;
    }

    /** Returns whether the agent responded with a problem. */
    public boolean isProblem() {
        return !type.isEmpty();
    }

    /** Returns whether the agent responded with this problem type. */
    public boolean is(String kind) {
        return type(kind).equals(type);
    }

    /** Returns whether repeating a harmless request is likely to succeed soon. */
    public boolean isRetried() {
        return isProblem()
                ? ProblemKind.ofType(type).filter(ProblemKind::isRetried).isPresent()
                : code == UNREACHABLE;
    }

    /** Records the header Retry-After, if it has a positive number of seconds. */
    Failure withRetryAfter(@Nullable String header) {
        if (header != null && header.matches("[1-9][0-9]{0,5}")) {
            retryAfter = Duration.ofSeconds(Long.parseLong(header));
        }
        return this;
    }

    /** Returns how long to wait before a retry. */
    public Duration retryAfter() {
        return retryAfter;
    }

    public int code() {
        return code;
    }
}
