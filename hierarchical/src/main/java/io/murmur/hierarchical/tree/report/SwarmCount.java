package io.murmur.hierarchical.tree.report;

import io.murmur.hierarchical.tree.group.Headcount;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.Quota;
import io.murmur.hierarchical.tree.group.RateLimit;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the agents in the swarm. Reports aggregate totals up the tree (TAG, Madden et al. 2002), so a count costs two
 * datagrams at any swarm size: a request to the top leader and its response. Any other recipient redirects to its
 * leader. If the top unit does not respond, the requester falls back to lower leaders, down to its own group's.
 */
public final class SwarmCount {
    /** The maximum number of pending requests. */
    static final int OPEN_MAX = 16;
    /** The attempts at the top unit before falling back. Every other attempt goes to its leader. */
    private static final int ATTEMPTS = 3;
    /** The maximum number of agents to which redirects can lead one request. */
    private static final int QUERIED_MAX = 16;
    /** The maximum number of requests served per interval, half of it for one requester. Requesters retry. */
    private static final int RESPONSES_MAX = 8;

    private static final long NUMBER_MASK = 0xFFFF_FFFFL;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final Summaries summaries;
    private Map<Integer, PendingCount> open = Collections.emptyMap();
    private final RateLimit responses;
    private final Quota<Long> requesters;

    /** A count in progress. */
    private static final class PendingCount {
        private final List<Long> queried = new ArrayList<>(ATTEMPTS);
        private @Nullable WorkSpan span;
        private int attempts;
        private @Nullable Headcount best;

        void retainBest(Headcount headcount) {
            best = best == null || headcount.beats(best) ? headcount : best;
        }
    }

    public SwarmCount(AgentContext local, HierarchySettings settings, LocalGroups groups, Summaries summaries) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.summaries = summaries;
        this.responses = new RateLimit(local, settings.intervalNanos(), RESPONSES_MAX);
        this.requesters = new Quota<>(local, RESPONSES_MAX / 2);
    }

    /**
     * Starts a count and returns its request number, or 0 if too many are pending. The result is emitted under that
     * number as {@link TreeEvent.Counted} or {@link TreeEvent.CountTimedOut}.
     */
    public int start() {
        if (open.size() >= OPEN_MAX) {
            return 0;
        }
        if (open.isEmpty()) {
            open = new LinkedHashMap<>();
        }
        int number;
        do {
            number = (int) (local.nonce() >>> Integer.SIZE);
        } while (number == 0 || open.containsKey(number));
        PendingCount pending = new PendingCount();
        pending.span = local.tracer().start(local.id(), local.nowNanos(), number);
        open.put(number, pending);
        plan(number, 0);
        return number;
    }

    private void plan(int number, long delayNanos) {
        local.schedule(delayNanos, Timer.token(TimerKinds.COUNT, number & NUMBER_MASK));
    }

    /** Tries the next agent, or completes the request with the best result so far. */
    public void fire(long turn) {
        int number = (int) turn;
        PendingCount pending = open.get(number);
        if (pending == null) {
            return; // already completed
        }
        Headcount own = own();
        if (own != null && accept(number, pending, own)) {
            return;
        }
        int top = groups.tree().top();
        int level = Math.min(top, top + ATTEMPTS - 1 - pending.attempts);
        if (level < 0 || (pending.best != null && pending.best.reach() > level)) {
            close(number, pending, pending.best);
            return;
        }
        Contact node = node(level, pending.attempts++ % 2 == 0 || level < top);
        if (node != null) {
            send(number, pending, node);
        }
        plan(number, settings.formation().reportNanos() / 2);
    }

    private void send(int number, PendingCount pending, Contact node) {
        pending.queried.add(node.id());
        DatagramWriter datagram = local.open(node.address());
        datagram.write(TreeCodec.wrap(new TreeMessage.CountRequest(number)));
        if (pending.span != null) {
            new RequestTrace(pending.span.context(), 1).appendTo(datagram);
        }
        local.send(node.address(), datagram);
    }

    /** Returns the unit's leader or a random node at a level, or null if there is no other agent. */
    private @Nullable Contact node(int level, boolean leader) {
        LocalGroup membership = groups.at(level);
        Contact known = membership == null || !leader ? null : membership.leader();
        if (known != null) {
            return known;
        }
        Descriptor unit = groups.tree().unit(level);
        List<Contact> others = unit == null
                ? List.of()
                : unit.nodes().stream().filter(node -> node.id() != local.id()).toList();
        if (others.isEmpty()) {
            return null;
        }
        return others.get(leader ? 0 : local.random().nextInt(others.size()));
    }

    /** Records a result, and completes the request if it covers the entire swarm. Returns whether it did. */
    private boolean accept(int number, PendingCount pending, Headcount headcount) {
        pending.retainBest(headcount);
        if (!headcount.partial()) {
            close(number, pending, headcount);
        }
        return !headcount.partial();
    }

    private void close(int number, PendingCount pending, @Nullable Headcount headcount) {
        open.remove(number);
        WorkSpan span = WorkSpan.endIfAny(pending.span, local.nowNanos());
        local.observe(
                headcount == null
                        ? new TreeEvent.CountTimedOut(number, span)
                        : new TreeEvent.Counted(number, headcount, span));
    }

    /** Handles a response. */
    public void receive(TreeMessage.CountResponse counted, long from) {
        PendingCount pending = open.get(counted.number());
        Summary summary = counted.summary();
        boolean consistent = counted.reach() <= counted.height() && summary.groups() >= 1 && summary.live() >= 1;
        if (pending == null || !pending.queried.contains(from)) {
            local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.UNASKED));
        } else if (!consistent) {
            local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.DOES_NOT_ADD_UP));
        } else {
            int height = Math.max(counted.height(), groups.tree().top());
            Summary clamped = summary.clampedTo(local.wallMillis());
            accept(counted.number(), pending, new Headcount(height, counted.reach(), clamped));
        }
    }

    /** Follows a redirect. */
    public void receive(TreeMessage.CountRedirect redirect, long from) {
        PendingCount pending = open.get(redirect.number());
        if (pending == null || !pending.queried.contains(from)) {
            local.observe(new TreeEvent.Rejected(from, TreeEvent.Reason.UNASKED));
        } else if (redirect.leader().id() != local.id()
                && !pending.queried.contains(redirect.leader().id())
                && pending.queried.size() < QUERIED_MAX) {
            send(redirect.number(), pending, redirect.leader());
        }
    }

    /**
     * Responds to a count request. A leader with a lease sends its totals. An agent that is a follower in its highest
     * group also redirects to that group's leader.
     */
    public void respond(TreeMessage.CountRequest count, long from, Reply reply) {
        if (!requesters.tryAcquire(from) || !responses.tryAcquire()) {
            return;
        }
        Headcount own = own();
        LocalGroup highest = groups.at(groups.highest());
        Contact leader = highest == null ? null : highest.leader();
        if (leader != null) {
            reply.add(TreeCodec.wrap(new TreeMessage.CountRedirect(count.number(), leader)));
        }
        if (own != null) {
            TreeMessage response =
                    new TreeMessage.CountResponse(count.number(), own.height(), own.reach(), own.summary());
            reply.add(TreeCodec.wrap(response));
        }
    }

    /** Returns the headcount of the highest group in which this agent holds the leader lease, or null. */
    private @Nullable Headcount own() {
        int level = 0;
        for (LocalGroup membership = groups.at(0);
                membership != null && membership.holdsLease();
                membership = groups.at(level)) {
            level++;
        }
        if (level == 0) {
            return null;
        }
        Summary summary = summaries.of(level - 1);
        return new Headcount(
                Math.max(level - 1, groups.tree().top()), level - 1, summary.plusMissing(omitsAgents(summary) ? 1 : 0));
    }

    /** Returns whether this tree may be a part of a larger one, or of a swarm that is switching from flat. */
    private boolean omitsAgents(Summary summary) {
        Roster flat = local.flatRoster();
        return groups.mayBeDetached() || (flat != null && flat.live() > summary.live());
    }
}
