package io.murmur.sidecar.http;

import org.jspecify.annotations.Nullable;

/**
 * The reason for a refusal (RFC 9457). Nothing was changed, unless the problem is about copies, a disk or an unknown outcome.
 *
 * @param type names the kind of problem: {@code urn:murmur:problem:} and one of the kinds
 * @param title what is wrong, the same for all problems of a kind
 * @param status the same as that of the answer
 * @param detail what is wrong with this request, and what helps
 * @param copies how many agents are known to hold what was written; only if more were asked for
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

    /** Makes the problem of a write that too few agents are known to hold. */
    public static Problem copies(int known, int wanted) {
        String detail =
                known + " of " + wanted + " agents are known to hold it; it stays written, and goes on to the others";
        return new Problem(
                ProblemKind.COPIES.type(), ProblemKind.COPIES.title, ProblemKind.COPIES.status, detail, known);
    }

    /** Returns this problem as one of several changes. */
    public Problem of(int change) {
        return after("changes[" + change + "]");
    }

    /** Returns this problem with something to know first. */
    public Problem after(String words) {
        return new Problem(type, title, status, words + ": " + detail, copies);
    }

    public static Problem badRequest(String detail) {
        return of(ProblemKind.BAD_REQUEST, detail);
    }

    public static Problem notFound(String detail) {
        return of(ProblemKind.NOT_FOUND, detail);
    }
}
