package io.murmur.protocol.sync;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.AwaitedMembers.Downtime;
import io.murmur.protocol.host.Extension;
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
 * <p>Matching another returning agent proves little. An agent that is not current therefore requests the history of each
 * peer that it matches, and continues the first that reaches the present.
 */
public final class Synchronisation {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * NANOS_PER_MILLI;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** In a stream of writes roots never match. It then suffices that no older entry has arrived for this long. */
    private static final long IN_FLIGHT_NANOS = 3 * SECOND;

    /** How long overdue entries may take to reach every peer. */
    private static final long SPREAD_NANOS = 10 * SECOND;

    /** How long agents that all start together look for an established peer, before they report to be synchronised. */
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

    /** The end of the current period, or 0. It moves only to pass a new entry, so that an idle agent has nothing to save. */
    private long sharedMillis;

    /** The time of the oldest entry that has arrived late or was refused since the last match. */
    private long missedMillis = Long.MAX_VALUE;

    /** When the agent last matched a peer, received an entry that was in flight, and found an older one missing. */
    private long agreedNanos = NEVER;

    private long freshNanos = NEVER;
    private long missingNanos = NEVER;

    /** When it last received an entry that was too old for a slow link or a lagging clock. */
    private long overdueNanos = NEVER;

    private @Nullable FullState fullState;
    private long heardVersion;
    private boolean restored;
    /** Whether this was the swarm's only lasting member at its last match. It misses nothing between two jobs. */
    private boolean onlyLasting;

    private boolean synchronised;

    /** The time of an ephemeral agent's last write, and of its last match with a lasting member; or 0. */
    private long writtenMillis;

    private long lastingMillis;

    private static final class Returning {
        History peers = History.NONE;

        /** When it matched peers while most members were back, as after a power cut. */
        History together = History.NONE;

        /** When peers with its watermark responded without a match. It may have had and deleted their values. */
        History contact = History.NONE;

        /** Up to when it has all that its peers could send, although it matched none. They may be incomplete. */
        long drainedMillis;

        /** The last entry of the swarm that it has refused, if there are other groups. */
        @Nullable
        Refused refused;

        long togetherMillis;
        long matchedNanos = NEVER;
        long requestedNanos = NEVER;
        long requested;
        long respondedNanos = NEVER;
        boolean hadPeers;
    }

    /** An entry that the whole group may lack, so that matching a member proves nothing. */
    private record Refused(Hash key, long version, long watermark, long nanos) {
        /** By then other groups would have sent it again. Its last holder may have died. */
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

    /** Restores the history of an earlier run. Without one, the initial state is assumed to have been replicated. */
    public void restore(History history) {
        earlier = new History(history.periods());
        heardVersion = history.heardVersion();
        state = history.refused() ? SyncState.INCOMPLETE : state;
        restored = true;
    }

    public void start() {
        synchronised = local.peers() > 0; // a simulated swarm that has always been running
        if (synchronised) {
            sharedMillis = local.wallMillis();
            state = SyncState.CURRENT;
            return;
        }
        if (!restored && local.state().lastVersion() > Version.NEVER) {
            earlier = History.until(Version.millis(local.state().lastVersion()) + 1);
        }
        // an earlier release saves only the periods
        heardVersion = Math.max(heardVersion, Version.of(earlier.endMillis(), 0) - 1);
        state = state == SyncState.NEW && !earlier.periods().isEmpty() ? SyncState.RETURNING : state;
        interrupt(state);
        check();
    }

    private void interrupt(SyncState next) {
        earlier = periods();
        sinceMillis = local.wallMillis();
        sharedMillis = 0;
        missingNanos = local.nowNanos();
        returning = new Returning();
        if (local.nowNanos() - agreedNanos < STALL_NANOS) {
            returning.contact = History.NONE.with(earlier.endMillis(), sinceMillis);
        }
        enter(next);
    }

    /** Enters a state in which the matches so far count for nothing. */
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

    /** Cuts a history short, so that no peer takes a returning agent for one that kept running. */
    private History past(History history) {
        return history.upTo(local.wallMillis() - 2 * driftMillis());
    }

    /** Returns what a host must save with the state. */
    public History history() {
        return new History(periods().periods(), heardVersion, isIncomplete());
    }

    /** Handles a datagram of a peer that would accept this agent's writes. */
    public void onHeard() {
        long now = Version.of(local.wallMillis(), 0); // the clock may have been set back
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
        return local.self().ephemeral()
                && (lastingMillis > 0
                        || extension.hasOtherGroups()
                        || local.roster().any(member -> !member.ephemeral()));
    }

    /** Returns the time before which the agent's writes have reached a peer that can keep them. */
    public long confirmedMillis() {
        return reliesOnLasting() ? lastingMillis : sharedMillis();
    }

    /** Likewise, but in a group without lasting members any peer counts. */
    public long matchedMillis() {
        return lastingMillis > 0 ? lastingMillis : sharedMillis();
    }

    /** Handles a write of this agent. */
    public void onWritten(long version) {
        writtenMillis = local.self().ephemeral() ? Version.millis(version) : 0;
    }

    /** Returns whether the next exchange should be with a lasting member. Others may be as new, or be killed next. */
    public boolean prefersLasting() {
        return local.roster().isMixed() && (!synchronised || (writtenMillis > 0 && writtenMillis >= lastingMillis));
    }

    /** Returns whether the agent has had its peers' state at least once since it started. */
    public boolean isSynchronised() {
        return synchronised;
    }

    /** Returns whether the agent may answer from its entries. */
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
            missedMillis = Long.MAX_VALUE; // a newcomer among incomplete peers is current without any match
        }
    }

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
        // the latest writes went with the digest
        long sentMillis = local.wallMillis() - roundTripNanos / NANOS_PER_MILLI;
        if (now - freshNanos < SECOND && now - missingNanos >= (isIncomplete() ? STALL_NANOS : IN_FLIGHT_NANOS)) {
            agreed(peer, sentMillis);
        } else if (!isReturning() && isInSync()) {
            share(sentMillis);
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

    private void agreed(long peer, long millis) {
        if (returning == null && isAbsent()) {
            interrupt(SyncState.RETURNING);
        }
        if (returning == null) {
            share(millis);
        } else {
            shareTogether(returning, millis);
            requestHistory(returning, peer);
        }
        agreedNanos = local.nowNanos();
        if (local.self().ephemeral()
                && local.roster().isLive(peer)
                && !local.roster().isEphemeral(peer)) {
            lastingMillis = Math.max(lastingMillis, millis);
        }
        onlyLasting =
                local.peers() == local.roster().ephemeral() && !local.self().ephemeral() && !extension.hasOtherGroups();
        // After a partition, the other peers may still lack old deletions, which must not be collected yet.
        if (!isIncomplete() && local.nowNanos() - overdueNanos >= SPREAD_NANOS) {
            missedMillis = Long.MAX_VALUE;
        }
    }

    private void shareTogether(Returning away, long millis) {
        away.togetherMillis = away.togetherMillis == 0 || isAbsent() ? millis : away.togetherMillis;
        boolean most = local.roster().live()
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
        // the clock may have been set back
        sinceMillis = Math.min(sinceMillis, nowMillis);
        sharedMillis = Math.min(sharedMillis, nowMillis + 1);
        if (earlier.endMillis() > nowMillis + 1) {
            earlier = earlier.upTo(nowMillis);
        }
    }

    private void requestHistory(Returning away, long peer) {
        Member member = local.roster().find(peer);
        long intervalNanos = synchronised ? SECOND : timing.hotIntervalNanos();
        boolean due = local.nowNanos() - away.requestedNanos >= local.memberTimeoutNanos(intervalNanos);
        if (member != null
                && member.ephemeral()
                && local.self().ephemeral()
                && local.roster().isMixed()) {
            return; // it is probably as new as this agent
        }
        // The peer that matches first in every round may never have a history, so a retry skips some.
        if (member != null && due && (away.requested == 0 || local.random().nextInt(2) == 0)) {
            away.requested = peer;
            away.requestedNanos = local.nowNanos();
            local.send(member.address(), new Message.Fetch(History.CONTENT, 0));
        }
    }

    /** Responds to a request for the history: with no bytes if the gossiped state lacks what that would vouch for. */
    public void serve(Reply reply) {
        // a stale peer may have matched this agent just before it had caught up
        boolean catchesUp = local.state().watermark() != Version.NEVER
                && local.nowNanos() - missingNanos < SECOND
                && (returning != null || local.wallMillis() - sinceMillis < SECOND / NANOS_PER_MILLI);
        Bytes bytes = local.isRejoining() || catchesUp || isIncomplete() ? Bytes.NONE : served().bytes();
        reply.add(new Message.Chunk(History.CONTENT, bytes.length(), 0, bytes));
    }

    private History served() {
        // Without the histories of the peers that it has matched, a newcomer would pass for a new swarm.
        History others = returning == null ? History.NONE : returning.contact.union(returning.peers);
        return isReturning()
                ? earlier.union(past(periods().union(others)))
                : earlier.with(sinceMillis, local.wallMillis());
    }

    /** Handles a peer's history. It counts only if the agent has just matched that peer; returns whether it does. */
    public boolean onHistory(History theirs, long peer) {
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
        // a history that ended with a restart can also end just now, but not after this agent's start
        if (theirs.endMillis() >= sinceMillis && Math.abs(theirs.endMillis() - local.wallMillis()) <= driftMillis()) {
            // a stop after the start was timed by a wrong clock
            long stoppedMillis = earlier.endMillis() <= sinceMillis + 1 ? earlier.endMillis() : 0;
            resume(away, away.peers.endMillis());
            sharedMillis = local.wallMillis();
            report(stoppedMillis > 0 && gapAfter(stoppedMillis) == Long.MAX_VALUE);
        }
        return true;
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

    /** Ends the waits of an agent that has found no established peer. Called after most inputs. */
    public void check() {
        Returning away = returning;
        if (away == null || local.lifecycle() != Lifecycle.READY) {
            return;
        }
        long now = local.nowNanos();
        if (!away.hadPeers && local.peers() > 0) {
            away.hadPeers = true;
            missingNanos = now;
        }
        if (isFull() || (!synchronised && isCutOff(away))) {
            missingNanos = now;
        }
        synchronised |= !away.hadPeers;
        if (isIncomplete()) { // agents that have all refused entries give each other no history
            if (now - missingNanos >= STALL_NANOS && (isInSync() || isAlone())) {
                recover(away);
            }
            return;
        }
        boolean matched = away.matchedNanos != NEVER && isInSync();
        // new agents match each other, and are no new swarm while another peer has a different state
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
