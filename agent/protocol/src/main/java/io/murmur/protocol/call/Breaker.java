package io.murmur.protocol.call;

/**
 * A circuit breaker for one worker or callee. After a failure it is tried last, and after several in a row only if no
 * other is in a better state. One call tests it again after a pause, which doubles each time.
 */
public final class Breaker {
    /** Fewer failures may be the fault of their requests. */
    private static final int FAILURES_TO_OPEN = 5;

    private static final int DOUBLINGS_MAX = 4;

    private int failures;
    private int doublings;
    private long retryNanos;

    /** Best first. */
    public enum State {
        CLOSED,
        SUSPECT,
        OPEN
    }

    public State state(long nowNanos) {
        if (failures == 0 || nowNanos >= retryNanos) {
            return State.CLOSED;
        }
        return failures < FAILURES_TO_OPEN ? State.SUSPECT : State.OPEN;
    }

    public void onAttempt(long nowNanos) {
        if (failures > 0 && nowNanos >= retryNanos) {
            doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
            pause(nowNanos);
        }
    }

    public void onOutcome(CallOutcome outcome, long nowNanos) {
        if (outcome == CallOutcome.OK) {
            failures = 0;
            doublings = 0;
        } else if (isFailure(outcome)) {
            failures = Math.min(FAILURES_TO_OPEN, failures + 1);
            pause(nowNanos);
        }
    }

    static boolean isFailure(CallOutcome outcome) {
        return outcome == CallOutcome.FAILED || outcome == CallOutcome.UNKNOWN || outcome == CallOutcome.TIMED_OUT;
    }

    private void pause(long nowNanos) {
        retryNanos = nowNanos + (CallContext.SECOND << doublings);
    }
}
