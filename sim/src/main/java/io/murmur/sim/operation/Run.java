package io.murmur.sim.operation;

import io.murmur.sim.operation.OperationResult.Verdict;
import io.murmur.sim.scenario.Operation;
import org.jspecify.annotations.Nullable;

/** One run of an operation, from its start to its result. */
final class Run {
    final String kind;
    final String what;
    final long round;
    final long startNanos;
    final int agent;
    /** The message family whose datagrams it is charged for. */
    final int family;

    final Operation.Expected expected;

    /** Whether the run may be unfinished at the end, as a change is that has no expectation. */
    boolean optional;

    private double datagrams;
    private boolean shared;
    private @Nullable OperationResult result;

    /** Where and when a run starts. */
    record Start(int agent, long round, long nanos) {}

    Run(String kind, String what, Start start, int family, Operation.Expected expected) {
        this.kind = kind;
        this.what = what;
        this.round = start.round;
        this.startNanos = start.nanos;
        this.agent = start.agent;
        this.family = family;
        this.expected = expected;
    }

    boolean isOpen() {
        return result == null;
    }

    /** Adds this run's part of the datagrams that several runs have caused. */
    void charge(long all, long runs) {
        datagrams += (double) all / runs;
        shared |= runs > 1;
    }

    void finish(Verdict verdict, long nanos, String answer) {
        result = new OperationResult(kind, what, round, agent, verdict, nanos, Math.round(datagrams), shared, answer);
    }

    /** Ends the run without an answer, unless it has one. */
    void abandon(long nowNanos, String reason) {
        if (isOpen()) {
            finish(Verdict.ABANDONED, nowNanos - startNanos, reason);
        }
    }

    /** Returns the result, which is unfinished if there is none by now. */
    OperationResult result(long nowNanos) {
        return result != null
                ? result
                : new OperationResult(
                        kind,
                        what,
                        round,
                        agent,
                        Verdict.UNFINISHED,
                        nowNanos - startNanos,
                        Math.round(datagrams),
                        shared,
                        "");
    }
}
