package io.murmur.sidecar.http;

/** A request that is answered with a {@link Problem}. */
public final class Refused extends Exception {
    private final transient Problem problem;

    public Refused(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
