package io.murmur.sidecar.http;

/** A request that is answered with a {@link Problem}. */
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
