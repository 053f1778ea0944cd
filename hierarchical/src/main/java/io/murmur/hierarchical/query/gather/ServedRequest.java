package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.tree.group.Quota;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request that this agent serves, and the requesters that share its answer. The answer is retained briefly, so that
 * a lost part costs one datagram rather than another gather.
 */
final class ServedRequest {
    private static final int REQUESTERS_MAX = 32;
    /** How many intervals an answer is retained for. */
    private static final int RETAINED_INTERVALS = 5;

    private final GatherContext context;
    private final Subtree share;
    private final int bytes;
    private final Task<?> task;
    private final Quota<Long> quota;
    private final boolean admitted;
    private final @Nullable TaskTrace trace;
    private final List<Requester> requesters = new ArrayList<>(1);

    private @Nullable Bytes answer;
    /** Whether the answer is expensive or long. Any other is computed again if it is lost. */
    private boolean retained;

    private long expiryNanos = Long.MAX_VALUE;

    private static final class Requester {
        final long id;
        final long number;
        final Address address;
        /** Whether it waits for an acknowledgement. */
        boolean polled = true;
        /** The parts that it has, or that were sent since it last asked, as bits. */
        long sent;

        Requester(long id, long number, Address address) {
            this.id = id;
            this.number = number;
            this.address = address;
        }
    }

    /**
     * Starts covering a request's share.
     *
     * @param quota the parts that each requester may be sent
     * @param admitted whether it counts as a new gather, rather than as a part of one that another agent admitted
     */
    ServedRequest(
            GatherContext context,
            GatherMessage.Request request,
            long deadlineNanos,
            Quota<Long> quota,
            boolean admitted,
            @Nullable TaskTrace trace) {
        this.trace = trace;
        this.quota = quota;
        this.admitted = admitted;
        this.context = context;
        this.share = request.share();
        this.bytes = request.bytes();
        this.task = new Task<>(context, request.query(), deadlineNanos, trace);
        task.cover(share, bytes);
    }

    Task<?> task() {
        return task;
    }

    boolean isAdmitted() {
        return admitted;
    }

    /** Returns the agent whose request started this. */
    long initiator() {
        return requesters.getFirst().id;
    }

    /** Handles a request if it repeats one that this serves. Returns whether it does. */
    boolean poll(GatherMessage.Request request, long from) {
        for (Requester requester : requesters) {
            if (requester.id == from && requester.number == request.number()) {
                requester.polled = true;
                requester.sent = request.received();
                return true;
            }
        }
        return false;
    }

    /** Adds a requester if it asks the same, and can wait for the answer. Returns whether it was added. */
    boolean join(GatherMessage.Request request, long deadlineNanos, long from, Address address) {
        boolean same = answer == null
                && requesters.size() < REQUESTERS_MAX
                && task.deadlineNanos() <= deadlineNanos
                && share.equals(request.share())
                && bytes == request.bytes()
                && task.query().equals(request.query());
        if (same) {
            requesters.add(new Requester(from, request.number(), address));
        }
        return same;
    }

    /** Sends what is due. Returns when to advance again. */
    long advance() {
        assert !requesters.isEmpty() && requesters.size() <= REQUESTERS_MAX : "no requester, or too many";
        assert answer == null || task.isDone() : "calls after the answer";
        boolean delegated = !task.isDone();
        long dueNanos = task.advance();
        if (answer == null && task.isDone()) {
            answer = task.encode(bytes);
            if (trace != null) {
                context.local()
                        .observe(new GatherEvent.Served(
                                task.query(), initiator(), context.local().group(), task.coverage(), trace.end()));
            }
            expiryNanos = context.local().nowNanos()
                    + RETAINED_INTERVALS
                            * context.local().timeoutNanos(context.settings().intervalNanos());
        }
        Bytes encoded = answer;
        boolean sent = true;
        for (Requester requester : requesters) {
            sent &= encoded == null ? acknowledge(requester) : sendParts(requester, encoded);
        }
        retained |= delegated || share.isSwarm() || (encoded != null && encoded.length() > GatherMessage.PART_BYTES);
        if (encoded != null && sent && !retained) {
            expiryNanos = 0;
        }
        return Math.min(encoded == null ? dueNanos : expiryNanos, sent ? Long.MAX_VALUE : context.nextIntervalNanos());
    }

    private boolean acknowledge(Requester requester) {
        requester.polled = requester.polled
                && !context.send(
                        requester.address, new GatherMessage.Progress(requester.number, GatherMessage.Stage.WORKING));
        return !requester.polled;
    }

    /** Sends the parts that a requester lacks, within its quota, so that it cannot use up the send limit. */
    private boolean sendParts(Requester requester, Bytes encoded) {
        int count = Math.ceilDiv(encoded.length(), GatherMessage.PART_BYTES);
        for (int index = 0; index < count; index++) {
            if ((requester.sent & (1L << index)) == 0) {
                int offset = index * GatherMessage.PART_BYTES;
                Bytes part = encoded.part(offset, Math.min(GatherMessage.PART_BYTES, encoded.length() - offset));
                if (!quota.tryAcquire(requester.id)
                        || !context.send(
                                requester.address, new GatherMessage.Part(requester.number, index, count, part))) {
                    return false;
                }
                requester.sent |= 1L << index;
            }
        }
        return true;
    }

    boolean hasExpired() {
        return context.local().nowNanos() >= expiryNanos;
    }
}
