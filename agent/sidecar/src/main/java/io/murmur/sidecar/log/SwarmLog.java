package io.murmur.sidecar.log;

import io.murmur.hierarchical.election.ElectionEvent;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logs what happens to the swarm as its agent sees it. If the same happens to many members at once, it logs one line for all. A
 * thread of its own writes the lines, so the agent's loop never waits for a terminal.
 */
public final class SwarmLog implements Observer, AutoCloseable {
    private static final Logger LOG = System.getLogger(SwarmLog.class.getName());

    /** Events of one kind within this time become one line. */
    private static final long GATHERED_NANOS = 200_000_000L;

    /** The least time between two lines of one kind, because news takes seconds to arrive from all of a large swarm. */
    private static final long APART_NANOS = 5_000_000_000L;

    private final Map<MemberNews, MemberList> gathered = new EnumMap<>(MemberNews.class);
    private final Map<MemberNews, Long> toldNanos = new EnumMap<>(MemberNews.class);
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("murmur-chronicle").factory());
    private volatile boolean joining;
    private volatile @Nullable Node node;

    /** Starts to watch whether the agent is cut off. */
    public void begin(Node begun) {
        node = begun;
        CutOffWatch horizon = new CutOffWatch();
        var _ = thread.scheduleAtFixedRate(() -> horizon.look(begun.view()), 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.MemberChanged change -> gather(change);
            case Event.LifecycleChanged(Lifecycle lifecycle) -> lived(lifecycle);
            case TreeEvent.Elected elected -> elected(elected);
            case TreeEvent.Regrouped(int level, long _, long group)
            when level == 0 -> tell(Level.INFO, "this agent is a member of group {0}", id(group));
            case DecisionEvent decision -> after(GATHERED_NANOS, () -> decided(decision));
            default -> {}
        }
    }

    /** Logs what happened to a question. Its text is known as soon as the agent has shown it. */
    private void decided(DecisionEvent event) {
        Node known = node;
        DecisionView decisions =
                known == null ? DecisionView.NONE : known.decisions().view();
        new DecisionLines(decisions, this::name).log(event);
    }

    private void lived(Lifecycle lifecycle) {
        switch (lifecycle) {
            case JOINING -> joining = true;
            case READY -> after(GATHERED_NANOS, () -> joining = false);
            case LEAVING -> tell(Level.INFO, "this agent leaves the swarm");
            case LEFT -> tell(Level.INFO, "this agent has left the swarm");
            case NEW, SILENT -> {}
        }
    }

    // --- members ---------------------------------------------------------------------------------------------------

    private void gather(Event.MemberChanged change) {
        MemberNews fate = MemberNews.of(change);
        if (fate == MemberNews.JOINED && joining) {
            fate = MemberNews.MET;
        }
        if (LOG.isLoggable(fate.level())) {
            gather(fate, change.member());
        }
    }

    private synchronized void gather(MemberNews fate, Member member) {
        if (gathered.computeIfAbsent(fate, _ -> new MemberList()).add(member)) {
            long wait = toldNanos.getOrDefault(fate, System.nanoTime() - APART_NANOS) + APART_NANOS - System.nanoTime();
            after(Math.max(GATHERED_NANOS, wait), () -> tell(fate));
        }
    }

    private void tell(MemberNews fate) {
        MemberList members;
        synchronized (this) {
            members = Objects.requireNonNull(gathered.remove(fate), "a line is planned when the first is gathered");
            toldNanos.put(fate, System.nanoTime());
        }
        LOG.log(fate.level(), fate.message(members.count()), members);
    }

    // --- leaders ---------------------------------------------------------------------------------------------------

    private void elected(TreeEvent.Elected elected) {
        String group = (elected.level() == 0 ? "group " : "level " + elected.level() + " group ") + id(elected.group());
        switch (elected.event()) {
            case ElectionEvent.BecameLeader(long term, long _) ->
                tell(Level.INFO, "this agent leads {0} in term {1}", group, String.valueOf(term));
            case ElectionEvent.Followed(long term, long leader) ->
                after(
                        GATHERED_NANOS,
                        () -> LOG.log(
                                Level.INFO, "{0} leads {1} in term {2}", name(leader), group, String.valueOf(term)));
            case ElectionEvent.SteppedDown(long _, ElectionEvent.Reason reason) ->
                tell(
                        reason == ElectionEvent.Reason.LEASE_ENDED ? Level.WARNING : Level.INFO,
                        "this agent leads {0} no more: {1}",
                        group,
                        why(reason));
            default -> {}
        }
    }

    private static String why(ElectionEvent.Reason reason) {
        return switch (reason) {
            case LEASE_ENDED -> "no majority of its members answered in time";
            case HIGHER_TERM -> "another election began";
            case HANDED_OVER -> "it handed over";
            case LEFT -> "it leaves";
        };
    }

    private String name(long id) {
        Node known = node;
        Member member = known == null ? null : known.view().roster().find(id);
        return member == null ? id(id) : MemberList.text(member);
    }

    private static String id(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    // --- the thread ------------------------------------------------------------------------------------------------

    private void tell(Level level, String message, Object... about) {
        after(0, () -> LOG.log(level, message, about));
    }

    private void after(long nanos, Runnable telling) {
        if (!thread.isShutdown()) {
            var _ = thread.schedule(telling, nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Logs the events that wait, and ends. */
    @Override
    public void close() {
        thread.shutdownNow();
        synchronized (this) {
            gathered.forEach((fate, members) -> LOG.log(fate.level(), fate.message(members.count()), members));
            gathered.clear();
        }
    }
}
