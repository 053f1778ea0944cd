package io.murmur.hierarchical.query.gather;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.Quota;
import io.murmur.hierarchical.tree.group.Roles;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs an agent's gathers: those that it starts, and the shares that others ask it to cover. Inputs only change state;
 * {@link #advance} sends. A gather costs two datagrams per group, and a tenth more for the agents that relay.
 */
public final class Gather {
    /** The maximum number of gathers that one agent may have started. */
    public static final int OWN_MAX = 16;

    /** The longest deadline. */
    public static final long WITHIN_NANOS_MAX = GatherMessage.WITHIN_MILLIS_MAX * 1_000_000L;

    /** The size to which a page is trimmed. */
    static final int ANSWER_BYTES = 48 * GatherMessage.PART_BYTES;

    /** The maximum number of requests being served or retained. */
    private static final int SERVICES_MAX = 256;
    /** The top admits as many gathers a second as reach this many groups in all, within the bounds below. */
    private static final int GROUPS_PER_SECOND = 4_096;

    private static final int ADMITTED_MIN = 16;
    private static final int ADMITTED_MAX = 128;

    private final GatherContext context;
    private final Quota<Long> parts;
    private final List<OwnGather<?>> own = new ArrayList<>(0);
    private final List<ServedRequest> services = new ArrayList<>(1);
    private boolean changed;
    private long dueNanos = Long.MAX_VALUE;

    /** A gather that this agent has started, for a caller within the kernel. */
    public interface Pending<A> {
        /** Returns the result, or null while the gather is running. */
        @Nullable
        Gathered<A> result();
    }

    public Gather(GatherContext context) {
        this.context = context;
        this.parts = Quota.ofDatagrams(context.local());
    }

    /** Starts a gather. Its result is emitted by {@link #advance} as {@link GatherEvent.Completed}, by the deadline. */
    public <A> Pending<A> start(long number, GatherQuery<A> query, long withinNanos) {
        OwnGather<A> gather = new OwnGather<>(context, number, query, Math.clamp(withinNanos, 0, WITHIN_NANOS_MAX));
        if (!gather.isLocal() && own.size() >= OWN_MAX) {
            gather.abandon(Gathered.Outcome.THROTTLED);
        } else if (!gather.isLocal() && !GatherCodec.fits(query)) {
            gather.abandon(Gathered.Outcome.TOO_LARGE);
        } else {
            gather.start();
        }
        own.add(gather);
        changed = true;
        return gather;
    }

    /** Handles a message of the gather family. */
    public void receive(Bytes body, long from, @Nullable RequestTrace trace, Reply reply) {
        changed = true;
        switch (GatherCodec.read(body)) {
            case null -> context.local().observe(new TreeEvent.Rejected(from, TreeEvent.Reason.MALFORMED));
            case GatherMessage.Request request -> {
                if (context.local().lagNanos()
                        <= request.withinMillis() * NANOS_PER_MILLI) { // or its sender has given up
                    serve(request, from, trace, reply);
                }
            }
            case GatherMessage response -> {
                // A response that no call awaits is normal: a retry may have overtaken it.
                var _ = own.stream().anyMatch(gather -> gather.task().receive(response, from))
                        || services.stream().anyMatch(service -> service.task().receive(response, from));
            }
        }
    }

    private void serve(GatherMessage.Request request, long from, @Nullable RequestTrace trace, Reply reply) {
        long deadlineNanos = context.local().nowNanos() + request.withinMillis() * NANOS_PER_MILLI;
        if (services.stream().anyMatch(service -> service.poll(request, from))
                || services.stream().anyMatch(service -> service.join(request, deadlineNanos, from, reply.to()))) {
            return;
        }
        // An answer that has expired cannot be completed, because a new one may differ.
        if (request.received() != 0
                || context.local().lifecycle().leaving()
                || !Task.canCover(context, request.share())) {
            decline(request, GatherMessage.Stage.REFUSED, reply);
            return;
        }
        boolean admits = !isDelegated(request.share(), from);
        if (!hasRoom(services, SERVICES_MAX, from)
                || (admits
                        && !hasRoom(
                                services.stream()
                                        .filter(ServedRequest::isAdmitted)
                                        .toList(),
                                admittedMax(),
                                from))) {
            decline(request, GatherMessage.Stage.BUSY, reply);
        } else {
            ServedRequest service = new ServedRequest(context, request, deadlineNanos, parts, admits, follow(trace));
            var _ = service.join(request, deadlineNanos, from, reply.to());
            services.add(service);
            // one requester may have the whole limit, and the others half as much
            assert services.size() <= SERVICES_MAX + SERVICES_MAX / 2 : "serves too many requests";
        }
    }

    private @Nullable TaskTrace follow(@Nullable RequestTrace trace) {
        AgentContext local = context.local();
        WorkSpan span = trace == null ? null : local.tracer().follow(local.id(), local.nowNanos(), trace.context());
        return trace == null || span == null ? null : new TaskTrace(context, span, trace.spans());
    }

    private static void decline(GatherMessage.Request request, GatherMessage.Stage stage, Reply reply) {
        reply.add(new Message.Extension(GatherCodec.write(new GatherMessage.Progress(request.number(), stage))));
    }

    /**
     * Returns whether a request is a part of a gather that the top has admitted, as far as its sender shows. Any agent
     * may request a unit when the top does not respond, but must not evade the rate limit that way.
     */
    private boolean isDelegated(Subtree share, long from) {
        Roles roles = new Roles(context.local(), context.groups());
        return !share.isSwarm() && ((share.level() == 0 && roles.isMember(0, from)) || roles.isNode(from));
    }

    /** Returns how many gathers may run or be retained. An answer expires about a second after its gather ends. */
    private int admittedMax() {
        int top = context.groups().tree().top();
        LocalGroup membership = context.groups().at(top);
        int groups = membership != null && membership.leads()
                ? context.summaries().of(top).groups()
                : GROUPS_PER_SECOND;
        return Math.clamp(GROUPS_PER_SECOND / Math.max(1, groups), ADMITTED_MIN, ADMITTED_MAX);
    }

    /**
     * Returns whether a requester may add to some services. One requester may reach the limit alone, but only half of
     * the limit then counts against the others.
     */
    private static boolean hasRoom(List<ServedRequest> running, int max, long from) {
        if (running.size() < max) {
            return true;
        }
        Map<Long, Integer> byOthers = new HashMap<>();
        running.forEach(service -> byOthers.merge(service.initiator(), 1, Integer::sum));
        byOthers.remove(from);
        int excess = byOthers.isEmpty() ? 0 : Collections.max(byOthers.values()) - max / 2;
        return running.size() - Math.max(0, excess) < max;
    }

    /** Handles the timer. */
    public void fire() {
        dueNanos = Long.MAX_VALUE;
        changed = true;
    }

    /** Sends what is due, and emits results. No reply may be open. */
    public void advance() {
        if (!changed) {
            return;
        }
        changed = false;
        long next = Long.MAX_VALUE;
        for (OwnGather<?> gather : own) {
            long due = gather.advance();
            next = gather.task().isDone() ? next : Math.min(next, due);
        }
        own.removeIf(gather -> gather.task().isDone());
        for (ServedRequest service : services) {
            long due = service.advance();
            next = service.hasExpired() ? next : Math.min(next, due);
        }
        services.removeIf(ServedRequest::hasExpired);
        assert isIdle() == (next == Long.MAX_VALUE) : "work without a timer, or a timer without work";
        if (next < dueNanos) {
            dueNanos = next;
            context.local().schedule(Math.max(0, next - context.local().nowNanos()), Timer.token(TimerKinds.GATHER, 0));
        }
    }

    /** Returns whether nothing is in progress, so that the agent can discard this object. */
    public boolean isIdle() {
        return own.isEmpty() && services.isEmpty();
    }
}
