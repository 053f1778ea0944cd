package io.murmur.sidecar.api.http;

/** Aborts a request with a {@link Problem} response. */
public final class ApiException extends Exception {
    private final transient Problem problem;

    public ApiException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
