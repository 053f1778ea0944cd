package io.murmur.protocol.handover;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.handover.HandedOver.Obstacle;
import io.murmur.protocol.handover.Holding.Single;
import io.murmur.protocol.handover.Holding.Subtree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Has a peer save everything that an agent has when it begins to leave. An agent with nothing new needs one round trip,
 * and a job whose writes are saved needs none.
 */
public final class Handover extends Confirmation {
    /** An agent with nothing new gives up once its live peers have been silent for this long. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;
    private final Requests requests;
    private final Recipients recipients;
    private final UnsavedWrites unsaved;
    /** Whether no peer was alive at the start. */
    private final boolean allDead;
    /** Whether its roster had a live peer at the start. */
    private final boolean hadMembers;

    /** What no peer can take. */
    private final List<Holding> stranded = new ArrayList<>();

    /** Whether the agent probably has something that its peers lack, and so waits for them until the deadline. */
    private boolean needed;

    Handover(Gossip gossip, Requests requests, Recipients recipients, UnsavedWrites unsaved, long withinNanos) {
        super(gossip.local().nowNanos(), withinNanos);
        this.gossip = gossip;
        this.local = gossip.local();
        this.requests = requests;
        this.recipients = recipients;
        this.unsaved = unsaved;
        this.hadMembers = local.peers() > 0;
        this.allDead = !hadMembers
                && local.lifecycle() != Lifecycle.JOINING
                && !gossip.extension().hasOtherGroups();
    }

    void addHoldings() {
        for (Scope scope : List.of(Scope.SWARM, Scope.GROUP)) {
            if (!isJob(scope)) {
                addEntries(scope);
            }
        }
        gossip.forEachStoredValue(entry -> {
            if (!isJob(entry.scope())) {
                add(new Single(entry, true));
                needed |= outlasts(entry) && hasRareValue(entry) && answersFor(entry);
            }
        });
        needed &= recipients.anyKnown(Scope.SWARM); // seeds may not exist
        for (Entry entry : unsaved.list()) {
            if (isJob(entry.scope())) {
                add(Single.of(entry));
                needed |= !OwnedName.isInternal(entry);
            }
        }
    }

    private void add(Holding holding) {
        requests.add(new Task(this, holding), 1);
    }

    private boolean isJob(Scope scope) {
        return Recipients.needsLasting(gossip, scope);
    }

    private void addEntries(Scope scope) {
        Subtree all = Subtree.of(local.state(), scope);
        long sharedMillis = gossip.sync().sharedMillis();
        boolean[] any = {false};
        all.forEach(entry -> {
            boolean unshared =
                    !needed && entry.owner() == local.id() && Version.millis(entry.version()) >= sharedMillis;
            if ((unshared || !any[0]) && outlasts(entry)) {
                any[0] = true;
                needed |= unshared && !OwnedName.isInternal(entry);
            }
        });
        if (any[0]) {
            add(all);
        }
    }

    private boolean outlasts(Entry entry) {
        return Holding.outlasts(entry, gossip);
    }

    private boolean hasRareValue(Entry entry) {
        return entry.kind() == Kind.REFERENCE
                && (!gossip.contents().index().isEager(entry)
                        || gossip.contents().index().isUnsent(entry.reference()));
    }

    /** A job answers only for its own writes. */
    private boolean answersFor(Entry entry) {
        return !isJob(Scope.SWARM) || entry.owner() == local.id();
    }

    public boolean isOver() {
        return over;
    }

    /** Ends the handover at the next tick. */
    public void cancel() {
        deadlineNanos = local.nowNanos();
    }

    @Override
    boolean isNeedless(Single single) {
        return !outlasts(single.entry());
    }

    @Override
    boolean givesUp(Task task) {
        stranded.add(task.holding);
        task.want(0);
        return true;
    }

    @Override
    void onLacking(Single single) {
        needed |= !OwnedName.isInternal(single.entry());
    }

    @Override
    void check() {
        if (!over && (unconfirmed == 0 || local.nowNanos() >= deadlineNanos || isFutile())) {
            end();
        }
    }

    /** Silent peers have probably stopped too, or have the state on their side of a partition. */
    private boolean isFutile() {
        long silenceNanos = local.nowNanos() - heardNanos;
        return !needed && silenceNanos >= (allDead ? requests.timeoutNanos() : SILENCE_NANOS + local.patienceNanos());
    }

    private void end() {
        over = true;
        stranded.addAll(requests.unconfirmed(this));
        Set<Entry> atRisk = new LinkedHashSet<>();
        stranded.forEach(holding -> holding.forEach(entry -> {
            if (outlasts(entry) && answersFor(entry)) {
                atRisk.add(entry);
            }
        }));
        stranded.clear();
        local.observe(new HandedOver(List.copyOf(atRisk), obstacle(atRisk)));
    }

    private Obstacle obstacle(Set<Entry> atRisk) {
        List<Scope> scopes = atRisk.stream().map(Entry::scope).distinct().toList();
        if (scopes.stream().noneMatch(scope -> isJob(scope) || recipients.anyKnown(scope))) {
            return hadMembers && atRisk.stream().anyMatch(this::isUnsent) ? Obstacle.PEERS_LEFT : Obstacle.NONE;
        }
        if (refused) {
            return Obstacle.FULL;
        }
        return responded && local.nowNanos() - heardNanos < SILENCE_NANOS ? Obstacle.DEADLINE : Obstacle.UNREACHABLE;
    }

    /** Returns whether an application wrote an entry here, and no peer can have it. */
    private boolean isUnsent(Entry entry) {
        return entry.owner() == local.id()
                && !OwnedName.isInternal(entry)
                && (entry.version() > gossip.sync().heardVersion()
                        || (entry.kind() == Kind.REFERENCE
                                && gossip.contents().index().isUnsent(entry.reference())));
    }
}
