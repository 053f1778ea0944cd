package io.murmur.sidecar.feature.log;

import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionView;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs swarm events as this agent sees them, coalescing the same change to many members into one line. Lines are
 * written on a separate thread, so the event loop never blocks on a terminal.
 */
public final class SwarmLog implements Observer, AutoCloseable {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.log.SwarmLog");

    /** Events of one kind within this window become one line. */
    private static final long COALESCE_NANOS = 200_000_000L;

    /** The minimum interval between two lines of one kind. Updates from a large swarm arrive over several seconds. */
    private static final long INTERVAL_NANOS_MIN = 5_000_000_000L;

    private final Map<MemberTransition, MemberList> pending = new EnumMap<>(MemberTransition.class);
    private final Map<MemberTransition, Long> loggedNanos = new EnumMap<>(MemberTransition.class);
    /** The lines that need no delay and have not been written yet. */
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();
    /** Held while those are written, so that {@link #close} waits for them and the event loop does not. */
    private final Object writing = new Object();

    private final ScheduledExecutorService executor;
    private volatile boolean joining;
    private volatile @Nullable Node node;
    private volatile Supplier<DecisionView> decisions = () -> DecisionView.NONE;

    public SwarmLog() {
        this(Executors.newSingleThreadScheduledExecutor(TaskThreads.named("murmur-swarm-log")));
    }

    SwarmLog(ScheduledExecutorService executor) {
        this.executor = executor;
    }

    /** Returns the feature that checks whether the started agent is cut off. */
    public Feature start(Node started, Supplier<DecisionView> published) {
        node = started;
        decisions = published;
        CutOffWatch watch = new CutOffWatch(started.troubles());
        return Feature.every(1, () -> watch.tick(started.view()));
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.MemberChanged change -> coalesce(change);
            case Event.LifecycleChanged(Lifecycle lifecycle) -> onLifecycle(lifecycle);
            case TreeEvent.Elected elected -> onElection(elected);
            case TreeEvent.Regrouped(int level, long _, long group)
            when level == 0 -> logAsync(Level.INFO, "this agent is a member of group {0}", id(group));
            case DecisionEvent decision -> after(COALESCE_NANOS, () -> onDecision(decision));
            default -> {}
        }
    }

    /** Called after a delay, so that the published view already contains the question's text. */
    private void onDecision(DecisionEvent event) {
        new DecisionLines(decisions.get(), this::name).log(event);
    }

    private void onLifecycle(Lifecycle lifecycle) {
        switch (lifecycle) {
            case JOINING -> joining = true;
            case READY -> after(COALESCE_NANOS, () -> joining = false);
            case LEAVING -> logAsync(Level.INFO, "this agent is leaving the swarm");
            case LEFT -> logAsync(Level.INFO, "this agent has left the swarm");
            case NEW, SILENT -> {}
        }
    }

    private void coalesce(Event.MemberChanged change) {
        MemberTransition transition = MemberTransition.of(change);
        if (transition == MemberTransition.JOINED && joining) {
            transition = MemberTransition.DISCOVERED;
        }
        if (LOG.isLoggable(transition.level())) {
            coalesce(transition, change.member());
        }
    }

    private synchronized void coalesce(MemberTransition transition, Member member) {
        if (pending.computeIfAbsent(transition, _ -> new MemberList()).add(member)) {
            long wait = loggedNanos.getOrDefault(transition, System.nanoTime() - INTERVAL_NANOS_MIN)
                    + INTERVAL_NANOS_MIN
                    - System.nanoTime();
            after(Math.max(COALESCE_NANOS, wait), () -> flush(transition));
        }
    }

    private void flush(MemberTransition transition) {
        MemberList members;
        synchronized (this) {
            members = Objects.requireNonNull(
                    pending.remove(transition), "a flush is scheduled only after a member is added");
            loggedNanos.put(transition, System.nanoTime());
        }
        LOG.log(transition.level(), transition.message(members.count()), members);
    }

    private void onElection(TreeEvent.Elected elected) {
        String group = (elected.level() == 0 ? "group " : "level " + elected.level() + " group ") + id(elected.group());
        switch (elected.event()) {
            case ElectionEvent.BecameLeader(long term, long _) ->
                logAsync(Level.INFO, "this agent leads {0} in term {1}", group, String.valueOf(term));
            case ElectionEvent.LeaseAcquired(long term, boolean again)
            when again ->
                logAsync(
                        Level.INFO,
                        "this agent has renewed its lease, and still leads {0} in term {1}",
                        group,
                        String.valueOf(term));
            case ElectionEvent.Followed(long term, long leader) ->
                after(
                        COALESCE_NANOS,
                        () -> LOG.log(
                                Level.INFO, "{0} leads {1} in term {2}", name(leader), group, String.valueOf(term)));
            case ElectionEvent.SteppedDown(long _, ElectionEvent.Reason reason) ->
                logAsync(
                        reason == ElectionEvent.Reason.LEASE_ENDED ? Level.WARNING : Level.INFO,
                        "this agent stepped down as leader of {0}: {1}",
                        group,
                        describe(reason));
            default -> {}
        }
    }

    private static String describe(ElectionEvent.Reason reason) {
        return switch (reason) {
            case LEASE_ENDED -> "its lease expired because no quorum responded in time";
            case HIGHER_TERM -> "another election started";
            case HANDED_OVER -> "it transferred leadership";
            case LEFT -> "it is leaving";
        };
    }

    private String name(long id) {
        Node current = node;
        Member member = current == null ? null : current.view().roster().find(id);
        return member == null ? id(id) : MemberList.text(member);
    }

    private static String id(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    private void logAsync(Level level, String message, Object... parameters) {
        due.add(() -> LOG.log(level, message, parameters));
        after(0, this::writeDue);
    }

    private void writeDue() {
        synchronized (writing) {
            for (Runnable line = due.poll(); line != null; line = due.poll()) {
                line.run();
            }
        }
    }

    private void after(long nanos, Runnable task) {
        if (!executor.isShutdown()) {
            var _ = executor.schedule(task, nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Logs the lines that are due and the pending member changes, and stops. */
    @Override
    public void close() {
        executor.shutdownNow();
        writeDue();
        synchronized (this) {
            pending.forEach(
                    (transition, members) -> LOG.log(transition.level(), transition.message(members.count()), members));
            pending.clear();
        }
    }
}
