package io.murmur.hierarchical.query.gather;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The request for one share, from the requester's side. It tries one candidate after another until one responds, and
 * polls that one until its answer is complete.
 */
final class Call {
    /** With 5 % loss each way, one call in a million fails this often. */
    private static final int ATTEMPTS_MAX = 6;
    /** A candidate that has responded is replaced after this many unanswered polls. */
    private static final int POLLS_MAX = 3;
    /** A busy receiver is asked again for about a second, which is how long it counts each gather. */
    private static final int DECLINED_MAX = 5;
    /** The receiver's deadline is earlier by 1/n of the remaining time, so that its answer arrives before ours. */
    private static final int MARGIN_DIVISOR = 8;

    private final GatherContext context;
    private final long number;
    private final Subtree share;
    private final List<Contact> candidates;
    private final int bytes;

    private int attempts;
    /** The candidate that has responded, or null. */
    private @Nullable Contact worker;

    private int polls;
    private long dueNanos;
    /** How often in a row the receiver was busy. */
    private int declined;

    private boolean failed;
    private final SortedMap<Integer, Bytes> parts = new TreeMap<>();
    private int partCount;

    /** The agent that was asked last, or 0. */
    private long asked;

    /** Null unless the call is traced. */
    private @Nullable WorkSpan span;

    /** The spans that the receiver may record. */
    private int spans;

    /**
     * Prepares a call.
     *
     * @param candidates the agents that can cover the share, best first
     * @param bytes the size to which the answer should be trimmed
     */
    Call(GatherContext context, Subtree share, List<Contact> candidates, int bytes) {
        this.context = context;
        this.number = context.local().nonce();
        this.share = share;
        this.candidates = candidates.stream()
                .filter(candidate -> candidate.id() != context.local().id())
                .toList();
        this.bytes = bytes;
        assert bytes >= 0 && bytes <= Gather.ANSWER_BYTES : "allows an answer that the receiver rejects";
        this.failed = this.candidates.isEmpty();
    }

    Subtree share() {
        return share;
    }

    long number() {
        return number;
    }

    /** Returns whether the call is neither sent nor traced yet. */
    boolean isNew() {
        return attempts == 0 && span == null;
    }

    void trace(WorkSpan own, int receiverSpans) {
        span = own;
        spans = receiverSpans;
    }

    /** Reports the end of the call, if it is traced. */
    void end(boolean answered) {
        if (span != null) {
            long peer = worker == null ? asked : worker.id();
            context.local()
                    .observe(new GatherEvent.Called(
                            share.level(),
                            share.unit(),
                            share.children().size(),
                            peer,
                            answered,
                            span.end(context.local().nowNanos())));
        }
    }

    int bytes() {
        return bytes;
    }

    long dueNanos() {
        return dueNanos;
    }

    boolean hasFailed() {
        return failed;
    }

    /** Returns whether the last response was that the receiver is busy. */
    boolean isBusy() {
        return declined > 0;
    }

    /** Returns the encoded answer, or null while it is incomplete. */
    @Nullable
    Bytes answer() {
        if (partCount == 0 || parts.size() < partCount) {
            return null;
        }
        RecordWriter whole = new RecordWriter();
        parts.values().forEach(whole::bytes);
        return whole.toBytes();
    }

    /** Sends the request, a retry or a poll, if one is due. */
    void send(GatherQuery<?> query, long deadlineNanos) {
        long now = context.local().nowNanos();
        if (failed || now < dueNanos) {
            return;
        }
        if (polls >= POLLS_MAX) {
            dismissWorker();
        }
        if (worker == null && attempts >= ATTEMPTS_MAX) {
            failed = true;
            return;
        }
        Contact to = worker != null ? worker : candidates.get(attempts % candidates.size());
        long remaining = deadlineNanos - now;
        int withinMillis = (int) ((remaining - remaining / MARGIN_DIVISOR) / NANOS_PER_MILLI);
        assert remaining > 0 && withinMillis <= GatherMessage.WITHIN_MILLIS_MAX
                : "a request after its deadline, or with one too late";
        assert worker != null || (parts.isEmpty() && polls == 0) : "keeps the state of a dismissed worker";
        long received = parts.keySet().stream().mapToLong(index -> 1L << index).sum();
        RequestTrace trace = span == null || spans == 0 ? null : new RequestTrace(span.context(), spans);
        if (!context.send(
                to.address(), new GatherMessage.Request(number, share, withinMillis, bytes, received, query), trace)) {
            dueNanos = context.nextIntervalNanos();
            return;
        }
        asked = to.id();
        attempts += worker == null ? 1 : 0;
        polls += worker == null ? 0 : 1;
        assert attempts <= ATTEMPTS_MAX && polls <= POLLS_MAX : "too many attempts or polls";
        dueNanos = now + timeoutNanos() * Math.max(1, polls);
    }

    /** A retry before the response can have arrived would make another candidate repeat the work. */
    private long timeoutNanos() {
        return context.local().timeoutNanos(context.settings().intervalNanos());
    }

    private void dismissWorker() {
        worker = null;
        polls = 0;
        declined = 0;
        parts.clear();
        partCount = 0;
    }

    /**
     * Handles a response. Returns false if it is not for this call. Only an agent that was asked has the unpredictable
     * number, so no other can forge an answer.
     */
    boolean receive(GatherMessage response, long from) {
        Contact sender = response.number() == number ? asked(from) : null;
        if (sender == null || (worker != null && worker.id() != from)) {
            return sender != null; // a slow candidate responds after its successor
        }
        long now = context.local().nowNanos();
        long interval = timeoutNanos();
        worker = sender;
        polls = 0;
        declined = response.equals(new GatherMessage.Progress(number, GatherMessage.Stage.BUSY)) ? declined + 1 : 0;
        dueNanos = now + interval;
        if (response instanceof GatherMessage.Part part) {
            if (part.count() != partCount) {
                parts.clear();
                partCount = part.count();
            }
            parts.put(part.index(), part.bytes());
            assert parts.lastKey() < partCount && partCount <= GatherMessage.PARTS_MAX
                    : "mixes the parts of two answers";
        } else if (response instanceof GatherMessage.Progress progress) {
            switch (progress.stage()) {
                case WORKING -> dueNanos = now + 2 * interval;
                case BUSY -> failed = declined > DECLINED_MAX;
                case REFUSED -> {
                    dismissWorker();
                    dueNanos = now;
                }
            }
        }
        return true;
    }

    private @Nullable Contact asked(long id) {
        return candidates.stream()
                .limit(attempts)
                .filter(candidate -> candidate.id() == id)
                .findFirst()
                .orElse(null);
    }
}
