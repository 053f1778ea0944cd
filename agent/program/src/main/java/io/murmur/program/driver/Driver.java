package io.murmur.program.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.program.Aggregate;
import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Decision;
import io.murmur.program.Program;
import io.murmur.program.Question;
import io.murmur.program.Scope;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.event.EventInbox;
import io.murmur.protocol.event.EventRing;
import io.murmur.protocol.event.SwarmEvent;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one program at one agent. The host passes it the agent's events, which it only queues, and calls {@link #afterInput}
 * once the agent's input has returned. Callbacks therefore never run inside the kernel, and may send it commands.
 *
 * <p>{@link #start}, {@link #afterInput}, {@link #fire} and {@link #call} throw {@link ProgramException} if the program
 * throws; the driver then ignores all input. Not thread-safe: it belongs to the agent's thread.
 */
public final class Driver {
    /** The service that programs call and serve. */
    public static final String SERVICE = "program";

    private static final int EVENTS_MAX = 4_096;
    /** Callbacks can cause further callbacks. After this many passes the driver yields, so that the agent can run. */
    private static final int PASSES_MAX = 16;

    private static final long YIELD_NANOS = 10_000_000L;
    /** A lease can lapse and resume, and the swarm's leader change, without an event. So leaders check this often. */
    private static final long LEADER_CHECK_NANOS = 1_000_000_000L;

    private final Program program;
    private final DriverContext context;
    private @Nullable List<Entry> events;
    private @Nullable Votes votes;
    /** The callback that is running, or that ran last. */
    private String callback = "onStart";

    private long startMillis;
    private boolean running;
    private boolean leadershipStale;
    /** Whether the agent is a leader at any level, with or without a lease. */
    private boolean elected;

    private boolean leadsGroup;
    private boolean leadsSwarm;

    /** Creates a driver, which ignores all input until {@link #start}. {@code seed} determines its random numbers. */
    public Driver(Program program, Agent agent, ProgramHost host, long seed) {
        this.program = program;
        this.context = new DriverContext(agent, host, seed);
    }

    /** Returns whether a timer token is a driver's. Drivers and kernels can therefore share a host's timers. */
    public static boolean owns(long token) {
        return Timer.kind(token) == Timers.KIND;
    }

    /** Returns false for the frequent events that {@link #observe} ignores, without touching any driver's memory. */
    public static boolean isRelevant(Event event) {
        return switch (event) {
            case Event.EntryApplied _, Event.EntryWritten _, Event.EntryExpired _, Event.EntryRevived _ -> true;
            case Event.TombstonesCollected _,
                    CollectionEvent.Reconciled _,
                    TreeEvent.Regrouped _,
                    GatherEvent _,
                    CallEvent _,
                    DecisionEvent _ -> true;
            case TreeEvent.Elected elected ->
                elected.event() instanceof ElectionEvent.LeaseAcquired
                        || elected.event() instanceof ElectionEvent.SteppedDown;
            default -> false;
        };
    }

    /** Starts the program. Call it once, after the agent has started. */
    public void start(long nowNanos) {
        running = true;
        leadershipStale = true;
        context.startNanos = nowNanos;
        startMillis = context.host.wallMillis(nowNanos);
        if (Writes.decisions(context.agent) != null) {
            votes = new Votes();
            votes.invalidate();
        }
        run(nowNanos, Long.MIN_VALUE, program::onStart);
    }

    /** Notes an event of the agent, and calls nothing. Returns whether the host should call {@link #afterInput}. */
    public boolean observe(Event event) {
        if (!running || !isRelevant(event)) {
            return false;
        }
        return switch (event) {
            case Event.EntryApplied applied -> onEntry(applied.entry());
            case Event.EntryWritten written -> onEntry(written.entry());
            case Event.EntryExpired(Entry entry) -> onExpiry(entry);
            case Event.EntryRevived(Entry entry) -> onExpiry(entry);
            case GatherEvent.Completed<?> gather ->
                context.aggregates != null && context.aggregates.onCompleted(gather);
            case CallEvent call -> {
                context.mailbox().observe(call, context.host);
                yield true;
            }
            case DecisionEvent decision -> votes != null && onDecisionEvent(votes, decision);
            case TreeEvent _ -> {
                leadershipStale = true;
                yield true;
            }
            default -> context.watches != null;
        };
    }

    private boolean onEntry(Entry entry) {
        if (!EventRing.isEvent(entry)) {
            return context.watches != null || (votes != null && votes.isWaitingForText());
        }
        events = events == null ? new ArrayList<>(1) : events;
        if (events.size() < EVENTS_MAX) {
            events.add(entry);
        } else {
            context.host.overflowed();
        }
        return true;
    }

    private boolean onExpiry(Entry entry) {
        if (context.watches != null) {
            context.watches.onExpiry(entry);
        }
        return context.watches != null;
    }

    private boolean onDecisionEvent(Votes known, DecisionEvent event) {
        if (event instanceof DecisionEvent.Decided decided) {
            if (!known.add(decided.result())) {
                context.host.overflowed();
            }
        } else if (event instanceof DecisionEvent.Asked || event instanceof DecisionEvent.EpochStarted) {
            known.invalidate();
        } else {
            return false;
        }
        return true;
    }

    /** Runs the callbacks that are due. The agent must not be handling an input. */
    public void afterInput(long nowNanos) {
        if (running && hasWork()) {
            run(nowNanos, Long.MIN_VALUE, null);
        }
    }

    /** Refuses the calls that the program cannot take. Runs no callback, so it need not wait for a slow one. */
    public void refuseCalls(long nowNanos) {
        if (context.mailbox != null && context.mailbox.hasRefusals()) {
            context.mailbox.refuse(context.agent.calls(nowNanos), context.host);
        }
    }

    /** Ends the calls that a stopped program was serving, and refuses further ones. */
    public void abandonCalls(long nowNanos) {
        context.mailbox().abandon(context.agent.calls(nowNanos), context.host);
    }

    /** Handles a timer that this driver scheduled. */
    public void fire(long nowNanos, long token) {
        if (running && context.timers != null) {
            leadershipStale |= elected;
            run(nowNanos, context.timers.wake(nowNanos, token), null);
        }
    }

    /** Runs an action as if it were a callback. Does nothing unless the program {@linkplain #isRunning is running}. */
    public void call(long nowNanos, Consumer<Context> action) {
        if (context.active) {
            throw new IllegalStateException("a callback is running");
        }
        callback = "call";
        run(nowNanos, Long.MIN_VALUE, action);
    }

    /**
     * Runs one operation of a callback that the host has moved to another thread. It causes no callback and arms no
     * timer, so the host must follow up with {@link #call}. An exception goes to the caller, and stops nothing.
     */
    public <T extends @Nullable Object> T apply(long nowNanos, Function<Context, T> operation) {
        context.nowNanos = nowNanos;
        context.active = true;
        try {
            return operation.apply(context);
        } finally {
            context.active = false;
        }
    }

    /** Returns whether the program has started, has not thrown, and its agent has not left. */
    public boolean isRunning() {
        return running && context.agent.lifecycle() != Lifecycle.LEFT;
    }

    /** Returns whether the program is waiting for no timer, aggregate, result or response, and has no message in transit. */
    public boolean isIdle(long nowNanos) {
        return !isRunning()
                || ((context.timers == null || context.timers.isEmpty())
                        && (context.aggregates == null || context.aggregates.isIdle())
                        && (votes == null || votes.isIdle())
                        && (context.mailbox == null || context.mailbox.isIdle(nowNanos))
                        && !hasWork());
    }

    private void run(long nowNanos, long dueNanos, @Nullable Consumer<Context> action) {
        if (context.active || !isRunning()) {
            return;
        }
        context.nowNanos = nowNanos;
        context.active = true;
        try {
            if (action != null) {
                action.accept(context);
            }
            fireTimers(dueNanos);
            for (int pass = 0; pass < PASSES_MAX && hasWork(); pass++) {
                deliver();
            }
            arm(nowNanos);
        } catch (OutOfMemoryError e) {
            running = false;
            throw e; // the program need not be what filled the heap
        } catch (Exception | Error e) {
            running = false;
            throw new ProgramException(callback, e);
        } finally {
            context.active = false;
        }
    }

    /** Fires each timer at most once, since one that is set again may already be due at a host that fired early. */
    private void fireTimers(long dueNanos) {
        Timers timers = context.timers;
        if (timers != null && dueNanos != Long.MIN_VALUE) {
            callback = "onTimer";
            timers.markDue(dueNanos);
            for (String name = timers.poll(dueNanos); name != null; name = timers.poll(dueNanos)) {
                program.onTimer(context, name);
            }
        }
    }

    private void arm(long nowNanos) {
        if (hasWork()) {
            context.timers().arm(context.host, nowNanos, nowNanos + YIELD_NANOS);
        } else if (elected) {
            context.timers().arm(context.host, nowNanos, nowNanos + LEADER_CHECK_NANOS);
        } else if (context.timers != null) {
            context.timers.arm(context.host, nowNanos, Long.MAX_VALUE);
        }
    }

    private boolean hasWork() {
        return leadershipStale
                || events != null
                || (context.mailbox != null && (context.mailbox.size() > 0 || context.mailbox.hasRefusals()))
                || (context.watches != null && !context.watches.isCurrent(context.agent))
                || (context.aggregates != null && context.aggregates.responses() > 0)
                || staleDecisions() != null;
    }

    private @Nullable Decisions staleDecisions() {
        Decisions decisions = votes == null ? null : Writes.decisions(context.agent);
        return votes == null || decisions == null || votes.isCurrent(decisions) ? null : decisions;
    }

    private void deliver() {
        if (leadershipStale) {
            deliverLeadership();
        }
        if (context.watches != null && !context.watches.isCurrent(context.agent)) {
            callback = "onEntry";
            for (Change change : context.watches.poll(context.agent)) {
                program.onEntry(context, change);
            }
        }
        if (events != null) {
            deliverEvents(events);
        }
        if (context.mailbox != null) {
            deliverMail(context.mailbox);
        }
        if (context.aggregates != null) {
            deliverAggregates(context.aggregates);
        }
        Decisions decisions = staleDecisions();
        if (votes != null && decisions != null) {
            deliverVotes(votes.poll(decisions));
        }
    }

    private void deliverLeadership() {
        leadershipStale = false;
        elected = context.agent.extension() instanceof Hierarchy tree && tree.isElected();
        callback = "onLeadership";
        if (leadsGroup != context.leads(Scope.GROUP)) {
            leadsGroup = !leadsGroup;
            program.onLeadership(context, Scope.GROUP, leadsGroup);
        }
        if (leadsSwarm != context.leads(Scope.SWARM)) {
            leadsSwarm = !leadsSwarm;
            program.onLeadership(context, Scope.SWARM, leadsSwarm);
        }
    }

    private void deliverEvents(List<Entry> entries) {
        events = null;
        callback = "onEvent";
        Member self = context.agent.roster().find(context.agent.id());
        for (Entry entry : entries) {
            SwarmEvent event = self == null ? null : new EventInbox(self, startMillis, context.host.tags()).read(entry);
            if (event != null && event.query() == null) {
                program.onEvent(
                        context, event.name(), new String(event.payload().toArray(), UTF_8));
            }
        }
    }

    private void deliverMail(Mailbox mailbox) {
        refuseCalls(context.nowNanos);
        for (int left = mailbox.size(); left > 0; left--) {
            switch (mailbox.poll()) {
                case null -> {}
                case Mailbox.Message message -> in("onMessage").onMessage(context, message.from(), message.text());
                case Mailbox.Received received -> in("onCall").onCall(context, received.call());
                case Mailbox.Cancelled cancelled -> in("onCancel").onCancel(context, cancelled.call());
                case Mailbox.Completed completed -> in("onResponse").onResponse(context, completed.response());
            }
        }
    }

    private Program in(String method) {
        callback = method;
        return program;
    }

    private void deliverAggregates(Aggregates aggregates) {
        callback = "onAggregate";
        for (int left = aggregates.responses(); left > 0; left--) {
            Aggregate aggregate = aggregates.poll();
            if (aggregate != null) {
                program.onAggregate(context, aggregate);
            }
        }
    }

    private void deliverVotes(Votes.Found found) {
        callback = "onQuestion";
        for (Question question : found.questions()) {
            program.onQuestion(context, question);
        }
        callback = "onDecision";
        for (Decision decision : found.decisions()) {
            program.onDecision(context, decision);
        }
    }
}
