package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.WorkSpan;
import org.jspecify.annotations.Nullable;

/**
 * A gather that this agent started. It asks the top for the whole swarm. If the top does not respond, it asks the
 * units below, and in the end answers for its own group.
 */
final class OwnGather<A> implements Gather.Pending<A> {
    private final GatherContext context;
    private final long number;
    private final long startNanos;

    private final @Nullable TaskTrace trace;

    private Task<A> task;
    /** The level of the unit that was asked. There is nothing below 0 to fall back to. */
    private int level;
    /** Why the answer cannot be whole; null while it can. */
    private Gathered.@Nullable Outcome failure;

    private @Nullable Gathered<A> result;

    OwnGather(GatherContext context, long number, GatherQuery<A> query, long withinNanos) {
        this.context = context;
        this.number = number;
        this.startNanos = context.local().nowNanos();
        WorkSpan span = context.local().tracer().start(context.local().id(), startNanos, number);
        this.trace = span == null ? null : new TaskTrace(context, span, RequestTrace.SPANS_MAX);
        this.task = new Task<>(context, query, startNanos + withinNanos, trace);
        this.level = context.groups().tree().top();
    }

    @Override
    public @Nullable Gathered<A> result() {
        return result;
    }

    Task<A> task() {
        return task;
    }

    /** Returns whether the swarm is this agent's group, so that the gather needs no other agent. */
    boolean isLocal() {
        return level == 0 && !task.query().asksEveryAgent();
    }

    /** Asks for the whole swarm. */
    void start() {
        ask(Subtree.SWARM);
    }

    /** Answers for the agent's own group instead of the swarm. */
    void abandon(Gathered.Outcome reason) {
        failure = reason;
        task = new Task<>(context, task.query(), task.deadlineNanos(), trace);
        task.coverOwnGroup();
    }

    private void ask(Subtree share) {
        Descriptor unit = context.groups().tree().unit(level);
        LocalGroup membership = context.groups().at(level);
        if (unit == null || !context.local().isInGroup()) {
            abandon(Gathered.Outcome.CUT_OFF);
        } else if (Task.canCover(context, share)
                && ((level == 0 && !delegates(unit)) || (membership != null && membership.leads()))) {
            task.cover(share, Gather.ANSWER_BYTES);
        } else {
            task.call(share, unit.nodes(), Gather.ANSWER_BYTES);
        }
    }

    /** A new member's own answer would be partial, and a job may end before it is not. */
    private boolean delegates(Descriptor group) {
        return failure == null
                && context.local().isEphemeral()
                && !group.nodes().isEmpty()
                && context.gaps(0).changing();
    }

    /** Sends what is due, and emits the result once there is one. Returns when to advance again. */
    long advance() {
        long dueNanos = task.advance();
        while (task.isDone() && task.coverage().groups() == 0) {
            fallBack();
            dueNanos = task.advance();
        }
        if (task.isDone()) {
            complete();
        }
        return dueNanos;
    }

    private void fallBack() {
        assert failure == null || failure == Gathered.Outcome.CUT_OFF : "asks again after giving up";
        KnownTree tree = context.groups().tree();

        if (task.wasThrottled()) {
            abandon(Gathered.Outcome.THROTTLED);
        } else if (level <= 0 || context.local().nowNanos() >= task.deadlineNanos()) {
            abandon(Gathered.Outcome.CUT_OFF);
        } else if (failure == null && Task.canCover(context, Subtree.SWARM)) {
            task = new Task<>(context, task.query(), task.deadlineNanos(), trace);
            task.cover(Subtree.SWARM, Gather.ANSWER_BYTES);
            level = 0; // this agent covers its own group, so the task cannot fail
        } else {
            failure = Gathered.Outcome.CUT_OFF;
            level = Math.min(level - 1, tree.top());
            task = new Task<>(context, task.query(), task.deadlineNanos(), trace);
            Descriptor unit = tree.unit(level);
            ask(unit == null ? Subtree.SWARM : Subtree.all(unit));
        }
    }

    private void complete() {
        assert result == null : "a gather has two results";
        int flat = context.groups().absences().hasFlatAgents() ? 1 : 0; // one more group, which no gather reaches
        Coverage coverage = task.coverage().plus(Coverage.missing(flat + (failure == null ? 0 : 1)));
        Gathered.Outcome outcome =
                failure != null ? failure : coverage.partial() ? Gathered.Outcome.PARTIAL : Gathered.Outcome.WHOLE;
        assert coverage.groups() > 0 : "a result that covers no group";
        assert coverage.partial() == (outcome != Gathered.Outcome.WHOLE) : "the outcome contradicts the coverage";
        result = new Gathered<>(
                task.answer(coverage), coverage, outcome, context.local().nowNanos() - startNanos);
        context.local()
                .observe(new GatherEvent.Completed<>(number, task.query(), result, trace == null ? null : trace.end()));
    }
}
