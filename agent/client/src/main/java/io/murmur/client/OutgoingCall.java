package io.murmur.client;

import io.murmur.client.CallChannel.Frame;
import io.murmur.client.internal.Background;
import io.murmur.client.internal.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call that is sent again if the agent refuses it for the moment. It completes with its last frame, or fails if the
 * connection does. Cancelling it cancels the call.
 */
final class OutgoingCall extends CompletableFuture<Frame> {
    private final AgentRequests agent;
    private final Deadline deadline;
    private final Supplier<PendingCalls.Call> sender;
    private volatile PendingCalls.Call attempt;
    private int retries;

    /** Counts only pauses, because a waiting call can be refused at any time. */
    private long patienceMillis = AgentRequests.TIMEOUT.toMillis();

    OutgoingCall(AgentRequests agent, Deadline deadline, Supplier<PendingCalls.Call> sender) {
        this.agent = agent;
        this.deadline = deadline;
        this.sender = sender;
        attempt = agent.retrying(deadline.left(), sender);
        var unused = attempt.whenComplete(this::onEnded);
    }

    private void onEnded(Frame last, @Nullable Throwable failure) {
        if (failure != null) {
            completeExceptionally(failure);
        } else if (last.kind() != CallChannel.FAILURE || !schedulesRetry(last)) {
            complete(last);
        }
    }

    private boolean schedulesRetry(Frame refusal) {
        MurmurException problem;
        try {
            problem = agent.error(0, refusal.body());
        } catch (MurmurException e) {
            return false; // the caller gets this when it reads the frame
        }
        if (problem.kind().equals("leaving")) {
            attempt.retireChannel(); // only a new connection reaches a job's next gateway
        } else if (!problem.kind().equals("team-limit")) {
            return false;
        }
        long millis = Retries.pauseMillis(problem, retries, deadline.timeout());
        patienceMillis -= millis;
        if (retries++ >= agent.retries().max()
                || patienceMillis < 0
                || millis >= deadline.left().toMillis()) {
            return false;
        }
        Background.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> retry(refusal));
        return true;
    }

    private void retry(Frame refusal) {
        if (isDone()) {
            return;
        }
        try {
            attempt = agent.retrying(deadline.left(), sender);
        } catch (MurmurException e) {
            complete(refusal);
            return;
        }
        if (isDone()) { // cancelled meanwhile
            attempt.cancel(false);
        }
        var unused = attempt.whenComplete(this::onEnded);
    }

    void credit(int cost) {
        attempt.credit(cost);
    }

    @Override
    public boolean cancel(boolean interrupts) {
        boolean cancelled = super.cancel(interrupts);
        attempt.cancel(interrupts);
        return cancelled;
    }
}
