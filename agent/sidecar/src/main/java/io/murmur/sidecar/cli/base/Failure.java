package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.http.Problem;
import java.util.List;
import java.util.stream.Stream;

/** Ends a command without success, with a message and an exit code. */
public final class Failure extends RuntimeException {
    /** The answer is no. */
    public static final int NO = 1;
    /** The command was used wrongly. */
    public static final int MISUSE = 2;
    /** No agent answers. */
    public static final int UNREACHABLE = 3;
    /** The output could not be written. */
    public static final int UNWRITABLE = 4;

    /** The only kind of failure whose message has several lines, one for each mistake. */
    private static final String CONFIGURATION = "configuration";

    private final int code;
    private final String type;

    public Failure(int code, String message) {
        this(code, message, "");
    }

    /** Makes the failure for an agent's refusal. A ledger without a quorum has not said no, so scripts get another code. */
    Failure(Problem problem) {
        this(
                Stream.of("no-quorum", "outcome-unknown")
                                .anyMatch(kind -> type(kind).equals(problem.type()))
                        ? UNREACHABLE
                        : NO,
                problem.title() + ": " + problem.detail(),
                problem.type());
    }

    private Failure(int code, String message, String type) {
        super(message, null, false, false);
        this.code = code;
        this.type = type;
    }

    /** Makes the failure for the mistakes in a configuration, which come one a line. */
    public static Failure ofConfiguration(String mistakes) {
        return new Failure(MISUSE, "the configuration is wrong\n" + mistakes, type(CONFIGURATION));
    }

    /** Returns the lines to print. In other messages a line break belongs to a key or a name, and gets escaped. */
    public List<String> lines() {
        String message = String.valueOf(getMessage());
        return is(CONFIGURATION) ? message.lines().toList() : List.of(message);
    }

    private static String type(String kind) {
        return "urn:murmur:problem:" + kind;
    }

    /** Returns whether an agent has answered with this kind of problem. */
    public boolean is(String kind) {
        return type(kind).equals(type);
    }

    public int code() {
        return code;
    }
}
