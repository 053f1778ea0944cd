package io.murmur.protocol.sync;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.AwaitedMembers.Downtime;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.LastingMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an agent's {@link SyncState} and its {@link History}.
 *
 * <p>An agent <i>matches</i> a peer when both have the same entries. Two returning agents can match although both lack
 * the swarm's later writes. An agent that is not current therefore requests the history of each peer that it matches,
 * and continues the first history that reaches the present.
 */
public final class Synchronisation {
    private static final long SECOND = 1_000 * NANOS_PER_MILLI;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * Roots never match during a stream of writes. An agent then counts as matching if, for this long, it has received
     * only entries that are younger than this.
     */
    private static final long IN_FLIGHT_NANOS = 3 * SECOND;

    /** How long overdue entries may take to reach every peer. */
    private static final long SPREAD_NANOS = 10 * SECOND;

    /** How long agents that all start together look for a peer that kept running, before they become ready. */
    private static final long COLD_START_NANOS = SECOND;

    /** An agent that receives no missing entry for this long stops waiting for a match, unless it is new and cut off. */
    private static final long STALL_NANOS = 30 * SECOND;

    /** How long returning agents that match only each other wait, before they start a new period. */
    private static final long PROBATION_NANOS = 60 * SECOND;

    /** An agent is returning after this many of its longest intervals without a match. */
    private static final int ABSENT_INTERVALS = 3;

    /** The gossip settings that the states depend on. */
    public interface Timing {
        long hotIntervalNanos();

        long quietIntervalNanosMax();

        long driftNanosMax();

        long tombstoneNanos();
    }

    private final AgentContext local;
    private final Timing timing;
    private final Extension extension;

    private SyncState state = SyncState.NEW;

    /** Null exactly while the agent is current, once it has started. */
    private @Nullable Returning returning;

    /** The periods before the current one. */
    private History earlier = History.NONE;

    /** The start of the current period, or the time since which the agent has not been current. */
    private long sinceMillis;

    /**
     * The end of the current period, or 0. It advances only when there is a newer entry, so that an idle agent need not
     * save its history again.
     */
    private long sharedMillis;

    /** The time of the oldest entry that has arrived late or was refused since the last match. */
    private long missedMillis = Long.MAX_VALUE;

    /** When the agent last matched a peer, received an entry that was in flight, and found an older one missing. */
    private long agreedNanos = NEVER;

    private long freshNanos = NEVER;
    private long missingNanos = NEVER;

    /** When the agent last received an entry whose age neither a slow link nor a lagging clock explains. */
    private long overdueNanos = NEVER;

    private @Nullable FullState fullState;
    private long heardVersion;
    private boolean restored;
    /**
     * Whether this was the swarm's only lasting member at its last match. Such an agent misses no write while it has no
     * peers, so it stays current.
     */
    private boolean onlyLasting;

    private boolean synchronised;

    /** Whether the agent started with the state of an earlier run in which it had its peers' entries. */
    private boolean hadState;

    /** Whether this ephemeral agent has ever matched a lasting member. */
    private boolean metLasting;

    /** What an agent learns while it is not current. */
    private static final class Returning {
        /** The union of the histories of the peers that the agent has matched. */
        History peers = History.NONE;

        /** The periods in which the agent matched peers while most members were back, as after a power cut. */
        History together = History.NONE;

        /**
         * The periods in which peers with the agent's watermark responded without a match. The history that it serves
         * includes them, because it may have received and deleted those peers' values meanwhile.
         */
        History contact = History.NONE;

        /**
         * The time up to which the agent has every entry that its peers could send, although it has matched none of
         * them. Incomplete peers may never match.
         */
        long drainedMillis;

        /** The last swarm-scoped entry that the agent has refused. It is recorded only if there are other groups. */
        @Nullable
        Refused refused;

        long sinceNanos;
        long togetherMillis;
        long matchedNanos = NEVER;
        long requestedNanos = NEVER;
        /** The peer whose history the agent has requested, or 0. */
        long requested;

        long respondedNanos = NEVER;
        boolean hadPeers;
    }

    /** A refused entry. The whole group may lack it, so a match with a member does not show that it has arrived. */
    private record Refused(Hash key, long version, long watermark, long nanos) {
        /**
         * The wait for the entry ends after this long, because its last holder may have died. Another group that had it
         * would have sent it again by then.
         */
        private static final long TIMEOUT_NANOS = 300 * SECOND;

        boolean isResolved(State state, long nowNanos) {
            Entry held = state.get(key);
            return (held != null && held.version() >= version)
                    || (state.watermark() > watermark && state.watermark() >= version)
                    || nowNanos - nanos >= TIMEOUT_NANOS;
        }
    }

    public Synchronisation(AgentContext local, Timing timing, Extension extension) {
        this.local = local;
        this.timing = timing;
        this.extension = extension;
    }

    /** Returns the state. A current agent is returning once it has matched no peer for too long. */
    public SyncState state() {
        return state == SyncState.CURRENT && isAbsent() ? SyncState.RETURNING : state;
    }

    private void enter(SyncState next) {
        assert state == next || state.mayBecome(next) : state + " cannot become " + next;
        assert (next == SyncState.CURRENT) == (returning == null) : "only a current agent extends its history";
        state = next;
        local.incomplete(isIncomplete());
    }

    /** Restores the history of an earlier run. Without one, {@link #start} assumes that peers had the initial state. */
    public void restore(History history) {
        earlier = new History(history.periods());
        heardVersion = history.heardVersion();
        state = history.refused() ? SyncState.INCOMPLETE : state;
        restored = true;
    }

    public void start() {
        // An agent that starts with peers is part of a simulated swarm that has always been running.
        synchronised = local.peers() > 0;
        if (synchronised) {
            sharedMillis = local.wallMillis();
            state = SyncState.CURRENT;
            return;
        }
        if (!restored && local.state().lastVersion() > Version.NEVER) {
            earlier = History.until(Version.millis(local.state().lastVersion()) + 1);
        }
        // The store of an earlier release has no heardVersion. Without this lower bound, all of the agent's writes
        // would count as offline writes, and a rejoin would publish those that the swarm has deleted.
        heardVersion = Math.max(heardVersion, Version.of(earlier.endMillis(), 0) - 1);
        hadState = !earlier.periods().isEmpty();
        state = state == SyncState.NEW && hadState ? SyncState.RETURNING : state;
        interrupt(state);
        check();
    }

    /** Ends the current period of the history, and enters a state other than {@link SyncState#CURRENT}. */
    private void interrupt(SyncState next) {
        earlier = periods();
        sinceMillis = local.wallMillis();
        sharedMillis = 0;
        missingNanos = local.nowNanos();
        returning = new Returning();
        returning.sinceNanos = local.nowNanos();
        if (local.nowNanos() - agreedNanos < STALL_NANOS) {
            returning.contact = History.NONE.with(earlier.endMillis(), sinceMillis);
        }
        enter(next);
    }

    /** Enters a state and discards the matches so far, because the agent has since refused or withheld entries. */
    private void restart(SyncState next) {
        if (returning == null) {
            interrupt(next);
        } else {
            returning.requested = 0;
            returning.drainedMillis = 0;
            returning.matchedNanos = NEVER;
            onMissing();
            enter(next);
        }
    }

    /** Handles a rejoin that has taken values out of the gossiped state. */
    public void onWithheld() {
        restart(isIncomplete() ? SyncState.INCOMPLETE : SyncState.REJOINING);
    }

    /** Handles the end of a rejoin, whether it has succeeded or not. */
    public void onRejoinEnded() {
        if (state == SyncState.REJOINING) {
            enter(SyncState.RETURNING);
        }
    }

    /** Ends the state {@link SyncState#INCOMPLETE} if it can, and returns whether the agent is now in another. */
    private boolean recover(Returning away) {
        if (isIncomplete()
                && (away.refused == null || away.refused.isResolved(local.gossipedState(), local.nowNanos()))) {
            enter(local.isRejoining() ? SyncState.REJOINING : SyncState.RETURNING);
        }
        return !isIncomplete();
    }

    /** Adds the history of a state that the agent has fetched. */
    public void inherit(History theirs) {
        earlier = earlier.union(past(theirs));
    }

    /**
     * Removes the last moments of a history. A peer would take a history that reaches the present as proof that this
     * agent kept running.
     */
    private History past(History history) {
        return history.upTo(local.wallMillis() - 2 * driftMillis());
    }

    /** Returns what a host must save with the state. */
    public History history() {
        return new History(periods().periods(), heardVersion, isIncomplete());
    }

    /** Handles a datagram of a peer that would accept this agent's writes. */
    public void onHeard() {
        // The clock may have been set back. A heardVersion in the future would make later offline writes count as sent.
        long now = Version.of(local.wallMillis(), 0);
        heardVersion = Math.max(local.sentVersion(), Math.min(heardVersion, now));
    }

    /** Returns the version above which no peer has this agent's writes. */
    public long heardVersion() {
        return heardVersion;
    }

    /** Returns the periods in which other agents had this agent's entries. */
    private History periods() {
        History past = returning == null ? earlier : earlier.union(returning.together);
        return sharedMillis == 0 ? past : past.with(sinceMillis, sharedMillis);
    }

    /** Returns the end of {@link #history}. */
    public long sharedMillis() {
        return Math.max(returning == null ? sharedMillis : returning.together.endMillis(), earlier.endMillis());
    }

    /** Returns whether this agent is ephemeral, and its writes are safe only at agents that are not. */
    public boolean reliesOnLasting() {
        return local.isEphemeral()
                && (metLasting || !extension.isOnlyGroup() || local.roster().any(member -> !member.ephemeral()));
    }

    /** Returns whether the next exchange should be with a lasting member. An ephemeral peer may lack the state too. */
    public boolean prefersLasting() {
        return local.roster().isMixed() && (!synchronised || returning != null);
    }

    /** Returns whether the agent has had its peers' state at least once since it started. */
    public boolean isSynchronised() {
        return synchronised;
    }

    /** Returns whether the agent has ever had its peers' state. Until then, it must not answer from its entries. */
    public boolean hasState() {
        return synchronised || hadState;
    }

    /** Returns whether the agent has had its peers' state since it started, and has refused none of it. */
    public boolean isReady() {
        return synchronised && !isIncomplete();
    }

    /** Returns whether the agent's state recently matched a peer's. */
    public boolean isInSync() {
        return local.nowNanos() - agreedNanos <= timing.quietIntervalNanosMax();
    }

    /** Returns whether the agent is waiting for a match, or would soon be out of sync without one. */
    public boolean needsMatch() {
        return !synchronised || local.nowNanos() - agreedNanos > timing.quietIntervalNanosMax() / 2;
    }

    /** Returns whether the agent has yet to match a peer that kept running. */
    public boolean isReturning() {
        return state() != SyncState.CURRENT;
    }

    /** Returns whether the agent has refused an entry, and may still lack it. */
    public boolean isIncomplete() {
        return state == SyncState.INCOMPLETE;
    }

    /** Returns whether the agent has refused an entry lately, and has no more room than then. */
    public boolean isFull() {
        return fullState != null && fullState.stillFull(local.state(), local.nowNanos(), timing);
    }

    /** Returns whether the agent has its peers' entries, as far as it can know. */
    public boolean isComplete() {
        return switch (state()) {
            case CURRENT -> true;
            case NEW, RETURNING -> synchronised && (isInSync() || isAlone());
            case INCOMPLETE, REJOINING -> false;
        };
    }

    /** Returns whether a member or a group is missing. */
    public boolean isAbsenceKnown() {
        return local.roster().dead() > 0 || !AwaitedMembers.list(local).isEmpty() || !extension.allGroupsReachable();
    }

    /** Returns whether all other members are ephemeral, or were when there were any. */
    public boolean isOnlyLasting() {
        return onlyLasting && local.peers() == local.roster().ephemeral() && !isAbsenceKnown();
    }

    private boolean isAlone() {
        return local.peers() == 0 && !isAbsenceKnown();
    }

    /** Returns the time up to which the agent lacks no entry of its peers, or {@link Long#MAX_VALUE} for the present. */
    public long completeMillis() {
        long matchedMillis = Math.min(missedMillis, isReturning() ? sharedMillis() : Long.MAX_VALUE);
        return returning == null ? matchedMillis : Math.max(matchedMillis, returning.drainedMillis);
    }

    private boolean isAbsent() {
        return agreedNanos != NEVER
                && !isOnlyLasting()
                && local.nowNanos() - agreedNanos > ABSENT_INTERVALS * timing.quietIntervalNanosMax();
    }

    /** Returns the start of the first gap in the history that ended after a time, or {@link Long#MAX_VALUE}. */
    public long gapAfter(long millis) {
        boolean follows = !earlier.periods().isEmpty() && sinceMillis > Math.max(millis, earlier.endMillis());
        return Math.min(earlier.gapAfter(millis), follows ? earlier.endMillis() : Long.MAX_VALUE);
    }

    /** Handles a received entry that was applied. */
    public void onApplied(long ageNanos) {
        if (ageNanos < IN_FLIGHT_NANOS) {
            freshNanos = local.nowNanos();
        } else {
            onMissing();
            missedMillis = Math.min(missedMillis, local.wallMillis() - ageNanos / NANOS_PER_MILLI);
            overdueNanos = ageNanos < STALL_NANOS ? overdueNanos : local.nowNanos();
        }
    }

    /** Handles a peer's entry that did not fit. */
    public void onRefused(Hash key, long version) {
        fullState = isFull() ? fullState : FullState.of(local.state(), local.nowNanos());
        missedMillis = Math.min(missedMillis, Version.millis(version));
        // The agent now lacks an entry, so it must not answer from its state or raise its watermark.
        restart(SyncState.INCOMPLETE);
        if (returning != null && extension.hasOtherGroups() && Scope.SWARM.covers(key.prefix())) {
            returning.refused = new Refused(key, version, local.gossipedState().watermark(), local.nowNanos());
        }
    }

    /** Records that an old entry was missing from the gossiped state. */
    public void onMissing() {
        missingNanos = local.nowNanos();
    }

    /** Handles a group member's response to a digest that it does not match. */
    public void onResponse(long watermark) {
        if (returning == null && isAbsent()) {
            interrupt(SyncState.RETURNING);
        }
        if (returning != null) {
            if (watermark == local.state().watermark()) {
                onContact(returning);
            }
            returning.respondedNanos = local.nowNanos();
        } else if (local.nowNanos() - missingNanos >= STALL_NANOS) {
            // A newcomer among incomplete peers becomes current without a match. If only a match cleared this time, it
            // could collect no later tombstone.
            missedMillis = Long.MAX_VALUE;
        }
    }

    /** Records a response from a peer that has this agent's watermark, but does not match. */
    private void onContact(Returning away) {
        long nowMillis = local.wallMillis();
        long quietMillis = nowMillis - STALL_NANOS / NANOS_PER_MILLI;
        long lastMillis = away.contact.endMillis();
        away.contact = away.contact.with(lastMillis > quietMillis ? lastMillis : nowMillis, nowMillis);
        // An agent with room to spare would have received any entry that these peers have.
        if (away.contact.endOfPeriodAt(quietMillis) >= nowMillis
                && local.nowNanos() - missingNanos >= STALL_NANOS
                && local.state().fill() < Limits.ROOM * 7 / 8
                && !local.isRejoining()) {
            away.drainedMillis = recover(away) ? quietMillis : 0;
        }
    }

    /** Handles the response of a group member whose root differs, although its watermark is the same. */
    public void onDiffers(long peer, long roundTripNanos) {
        long now = local.nowNanos();
        // The digest carried this agent's writes up to when it was sent. Using the time of the response would count
        // later writes as replicated.
        long sentMillis = local.wallMillis() - roundTripNanos / NANOS_PER_MILLI;
        if (now - freshNanos < SECOND && now - missingNanos >= (isIncomplete() ? STALL_NANOS : IN_FLIGHT_NANOS)) {
            agreed(peer, sentMillis);
        } else if (!isReturning() && isInSync()) {
            share(sentMillis);
        } else if (returning != null && needsWitness()) {
            requestHistory(returning, peer, false);
        }
    }

    /** Handles a group member with the same root. */
    public void onSame(long peer) {
        agreed(peer, local.wallMillis());
    }

    /** Handles a group member with the same entries up to a time. */
    public void onSame(long peer, long untilMillis) {
        agreed(peer, untilMillis);
    }

    /** Returns since when the agent has been current, or has not been. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Handles a match, which shows that the agent and a peer had the same entries up to a time. */
    private void agreed(long peer, long millis) {
        if (returning == null && isAbsent()) {
            interrupt(SyncState.RETURNING);
        }
        if (returning == null) {
            share(millis);
        } else {
            shareTogether(returning, millis);
            requestHistory(returning, peer, true);
        }
        agreedNanos = local.nowNanos();
        if (local.isEphemeral()
                && local.roster().isLive(peer)
                && !local.roster().isEphemeral(peer)) {
            metLasting = true;
        }
        onlyLasting =
                local.peers() == local.roster().ephemeral() && !local.isEphemeral() && !extension.hasOtherGroups();
        // After a partition, the other peers may still lack old deletions, which must not be collected yet.
        if (!isIncomplete() && local.nowNanos() - overdueNanos >= SPREAD_NANOS) {
            missedMillis = Long.MAX_VALUE;
        }
    }

    /**
     * Extends the history of a returning agent that matches a peer while most members are back. Writes that follow a
     * restart of the whole swarm would otherwise count as never replicated, and a later rejoin would publish them even
     * if they were deleted.
     */
    private void shareTogether(Returning away, long millis) {
        away.togetherMillis = away.togetherMillis == 0 || isAbsent() ? millis : away.togetherMillis;
        boolean most = local.roster().live()
                        - (local.isEphemeral() ? 0 : local.roster().ephemeral())
                > local.roster().dead() + AwaitedMembers.list(local).size();
        boolean changed = sharedMillis() <= Version.millis(local.clock().last());
        if (most && changed && !isIncomplete() && !earlier.periods().isEmpty() && !local.isRejoining()) {
            away.together = away.together.with(away.togetherMillis, millis);
        }
    }

    /** Extends the current period to a time at which a peer received what this agent had written. */
    private void share(long millis) {
        long nowMillis = local.wallMillis();
        long lastMillis = Version.millis(local.clock().last());
        if (sharedMillis <= lastMillis) {
            sharedMillis = Math.max(sharedMillis, lastMillis == millis ? millis + 1 : millis);
        }
        // The clock may have been set back, and the history must not cover times that are still to come.
        sinceMillis = Math.min(sinceMillis, nowMillis);
        sharedMillis = Math.min(sharedMillis, nowMillis + 1);
        if (earlier.endMillis() > nowMillis + 1) {
            earlier = earlier.upTo(nowMillis);
        }
    }

    private void requestHistory(Returning away, long peer, boolean matched) {
        Member member = local.roster().find(peer);
        long intervalNanos = synchronised ? SECOND : timing.hotIntervalNanos();
        boolean due = local.nowNanos() - away.requestedNanos >= local.memberTimeoutNanos(intervalNanos);
        if (member != null && member.ephemeral() && LastingMembers.peers(local) > 0) {
            // An ephemeral member may be as new as this agent, so only a lasting member's history counts.
            return;
        }
        // The peer that matches first in every round may never have a history, so a retry skips some.
        if (member != null && due && (away.requested == 0 || local.random().nextInt(2) == 0)) {
            away.requested = matched ? peer : 0;
            away.requestedNanos = local.nowNanos();
            local.send(member.address(), new Message.Fetch(History.CONTENT, 0));
        }
    }

    /**
     * Responds to a request for the history. The response is empty if the gossiped state may lack entries from the
     * periods that the history covers.
     */
    public void serve(Reply reply) {
        // A stale peer may have matched this agent while this agent still lacked entries. A history would end that
        // peer's rejoin, and it would discard values that the swarm still has.
        boolean catchesUp = local.state().watermark() != Version.NEVER
                && local.nowNanos() - missingNanos < SECOND
                && (returning != null || local.wallMillis() - sinceMillis < SECOND / NANOS_PER_MILLI);
        Bytes bytes = local.isRejoining() || catchesUp || isIncomplete() ? Bytes.NONE : served().bytes();
        reply.add(new Message.Chunk(History.CONTENT, bytes.length(), 0, bytes));
    }

    private History served() {
        // A newcomer has no history of its own. Unless it adds those of the peers that it has matched, a stale agent
        // takes it for a new swarm, and publishes deleted values.
        History others = returning == null ? History.NONE : returning.contact.union(returning.peers);
        return isReturning()
                ? earlier.union(past(periods().union(others)))
                : earlier.with(sinceMillis, local.wallMillis());
    }

    /** Handles a peer's history, and returns whether it was accepted. That requires a recent match with that peer. */
    public boolean onHistory(History theirs, long peer) {
        if (needsWitness()
                && theirs.endOfPeriodAt(earlier.endMillis()) >= Math.max(sinceMillis, earlier.endMillis())
                && LastingMembers.decides(local, extension, peer)) {
            report(earlier.endMillis() <= sinceMillis + 1);
        }
        Returning away = returning;
        if (away == null
                || away.requested != peer
                || ((local.isRejoining() || isIncomplete()) && theirs.periods().isEmpty())) {
            return false;
        }
        away.requested = 0;
        if (!recover(away)) {
            return false;
        }
        away.peers = away.peers.union(theirs.upTo(local.wallMillis()));
        away.matchedNanos = away.matchedNanos == NEVER ? local.nowNanos() : away.matchedNanos;
        // The history of a peer that has just restarted also ends at about the present. The peer kept running only if
        // its history extends beyond the time since which this agent has not been current.
        if (theirs.endMillis() >= sinceMillis && Math.abs(theirs.endMillis() - local.wallMillis()) <= driftMillis()) {
            // If this agent's history ends after its start, a clock was wrong, and the time of its stop is unknown.
            long stoppedMillis = earlier.endMillis() <= sinceMillis + 1 ? earlier.endMillis() : 0;
            resume(away, away.peers.endMillis());
            sharedMillis = local.wallMillis();
            report(stoppedMillis > 0 && gapAfter(stoppedMillis) == Long.MAX_VALUE);
        }
        return true;
    }

    /**
     * Returns whether the agent must learn without a match what happened while it was stopped. Until it has, peers keep
     * their tombstones for the members that it awaits, and those tombstones may be what it has no room for.
     */
    private boolean needsWitness() {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        return isIncomplete() && awaited != null && awaited.downtime() == Downtime.UNKNOWN;
    }

    /** Reports whether the peers' history covers the time for which this agent was stopped. */
    private void report(boolean witnessed) {
        AwaitedMembers awaited = AwaitedMembers.orNull(local);
        if (awaited != null && (witnessed || awaited.downtime() == Downtime.UNKNOWN)) {
            awaited.downtime(witnessed ? Downtime.WITNESSED : Downtime.UNWITNESSED);
        }
    }

    private long driftMillis() {
        return timing.driftNanosMax() / NANOS_PER_MILLI;
    }

    /** Makes the agent current, with a period that starts at a time. */
    private void resume(Returning away, long fromMillis) {
        sinceMillis = fromMillis;
        earlier = periods().union(away.peers).union(away.contact).upTo(local.wallMillis());
        returning = null;
        synchronised = true;
        enter(SyncState.CURRENT);
    }

    /** Returns whether the agent has at most a part of the state, and no peer responds that could supply the rest. */
    private boolean isCutOff(Returning away) {
        return earlier.periods().isEmpty()
                && local.nowNanos() - Math.max(away.respondedNanos, agreedNanos) >= STALL_NANOS / 2
                && (local.peers() > 0 || isAbsenceKnown());
    }

    /**
     * Makes an agent ready or current once it has waited long enough for a peer that kept running. Called after most
     * inputs.
     */
    public void check() {
        Returning away = returning;
        if (away == null || local.lifecycle() != Lifecycle.READY) {
            return;
        }
        long now = local.nowNanos();
        if (!synchronised) { // its peers may have corrected its clock since the start
            sinceMillis = (local.wallNanos() - (now - away.sinceNanos)) / NANOS_PER_MILLI;
        }
        if (!away.hadPeers && local.peers() > 0) {
            away.hadPeers = true;
            missingNanos = now;
        }
        if (isFull() || (!synchronised && isCutOff(away))) {
            missingNanos = now;
        }
        synchronised |= !away.hadPeers;
        // Incomplete agents serve no history. If all are incomplete, only this timeout lets them recover.
        if (isIncomplete()) {
            if (now - away.sinceNanos >= PROBATION_NANOS) {
                report(false);
            }
            if (now - missingNanos >= STALL_NANOS && (isInSync() || isAlone())) {
                recover(away);
            }
            return;
        }
        boolean matched = away.matchedNanos != NEVER && isInSync();
        // New agents match each other. While another peer has a different state, they must not conclude that the swarm
        // is new, or they would become ready without its entries.
        long sinceNanos = Math.max(away.matchedNanos, earlier.periods().isEmpty() ? away.respondedNanos : NEVER);
        synchronised |= (matched && agreedNanos >= missingNanos && now - sinceNanos >= COLD_START_NANOS)
                || now - missingNanos >= STALL_NANOS;
        if (synchronised) {
            report(false);
        }
        boolean isNew = earlier.periods().isEmpty() && away.peers.periods().isEmpty();
        long probationNanos = Math.min(PROBATION_NANOS, timing.tombstoneNanos());
        boolean waited = matched && now - away.matchedNanos >= probationNanos;
        if (synchronised && (isNew || waited) && !local.isRejoining()) {
            resume(away, isNew ? sinceMillis : local.wallMillis() - probationNanos / NANOS_PER_MILLI);
        }
    }
}
