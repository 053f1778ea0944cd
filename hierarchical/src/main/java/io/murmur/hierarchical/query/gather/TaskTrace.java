package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.WorkSpan;
import java.util.List;

/**
 * An agent's span in a traced gather, and the spans that it may still spend. Each call gets one if possible, so that a
 * slow share shows. The rest lets the first few calls be traced all the way down.
 */
final class TaskTrace {
    /** The most that one of several calls gets. It is enough for a path through a full unit. */
    private static final int CALL_SPANS_MAX = RequestTrace.SPANS_MAX / 4;

    /** A call and the work of its receiver. */
    private static final int SHARE_SPANS = 2;

    private final GatherContext context;
    private final WorkSpan span;
    private int left;

    /** @param spans includes {@code span} */
    TaskTrace(GatherContext context, WorkSpan span, int spans) {
        this.context = context;
        this.span = span;
        this.left = spans - 1;
    }

    WorkSpan end() {
        return span.end(context.local().nowNanos());
    }

    /** Divides the remaining spans among the calls that have not started. Calls to single members get none. */
    void divide(List<Call> calls) {
        List<Call> traced = calls.stream()
                .filter(call -> call.isNew()
                        && (call.share().level() > 0 || call.share().children().isEmpty()))
                .limit(left)
                .toList();
        left -= traced.size();
        for (Call call : traced) {
            int spans = Math.min(left, traced.size() == 1 ? left : needs(call.share()));
            left -= spans;
            assert spans >= 0 && left >= 0 : "spends more spans than it was given";
            call.trace(
                    WorkSpan.under(
                            span.context(), call.number(), context.local().nowNanos()),
                    spans);
        }
    }

    /** Returns the spans of a share if its units are full, up to the limit of a call. */
    private int needs(Subtree share) {
        int groupMax = context.settings().formation().groupMax();
        int spans = 1;
        for (int level = 1; level <= share.level(); level++) {
            int children = level == share.level() && !share.children().isEmpty()
                    ? share.children().size()
                    : groupMax;
            spans = Math.min(CALL_SPANS_MAX, 1 + children * (spans + SHARE_SPANS - 1));
        }
        return spans;
    }
}
