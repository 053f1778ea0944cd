package io.murmur.sidecar.api.http;

import org.jspecify.annotations.Nullable;

/**
 * An error response (RFC 9457). The request changed nothing, unless the kind is {@code copies}, {@code not-saved},
 * {@code call-failed}, {@code call-timeout} or {@code outcome-unknown}.
 *
 * @param type {@code urn:murmur:problem:} followed by the kind
 * @param title a summary that is the same for all problems of a kind
 * @param status the HTTP status of the response
 * @param detail what went wrong with this request, and how to fix it
 * @param copies the number of agents known to have the write; present only if that is fewer than requested
 */
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        @Nullable Integer copies) {
    public static Problem of(ProblemKind kind, String detail) {
        return new Problem(kind.type(), kind.title, kind.status, detail, null);
    }

    /** Returns the problem of a write that too few agents have confirmed. */
    public static Problem copies(int known, int wanted) {
        String detail = known + " of " + wanted + " agents confirmed the write; it stays in effect and keeps spreading";
        return new Problem(
                ProblemKind.COPIES.type(), ProblemKind.COPIES.title, ProblemKind.COPIES.status, detail, known);
    }

    public boolean is(ProblemKind kind) {
        return type.equals(kind.type());
    }

    /** Attributes this problem to one change of a batch. */
    public Problem forChange(int index) {
        return withContext("changes[" + index + "]");
    }

    /** Prepends context to the detail. */
    public Problem withContext(String context) {
        return new Problem(type, title, status, context + ": " + detail, copies);
    }

    public static Problem badRequest(String detail) {
        return of(ProblemKind.BAD_REQUEST, detail);
    }

    public static Problem notFound(String detail) {
        return of(ProblemKind.NOT_FOUND, detail);
    }
}
