package io.murmur.sidecar.api.http;

/** Aborts a request with a {@link Problem} response. */
public final class ApiException extends Exception {
    private final transient Problem problem;

    public ApiException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public ApiException(ProblemKind kind, String detail) {
        this(Problem.of(kind, detail));
    }

    public static ApiException badRequest(String detail) {
        return new ApiException(Problem.badRequest(detail));
    }

    /** Restores the thread's interrupt status, and reports that the server is stopping. */
    public static ApiException interrupted() {
        Thread.currentThread().interrupt();
        return new ApiException(ProblemKind.NOT_RUNNING, "the server is stopping");
    }

    public Problem problem() {
        return problem;
    }
}
