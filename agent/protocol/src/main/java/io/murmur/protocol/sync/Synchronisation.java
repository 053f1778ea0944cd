package io.murmur.protocol.sync;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;
import static io.murmur.protocol.sync.Evidence.NEVER;
import static io.murmur.protocol.sync.Evidence.SECOND;
import static io.murmur.protocol.sync.SyncState.CURRENT;
import static io.murmur.protocol.sync.SyncState.INCOMPLETE;
import static io.murmur.protocol.sync.SyncState.NEW;
import static io.murmur.protocol.sync.SyncState.REJOINING;
import static io.murmur.protocol.sync.SyncState.RETURNING;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.LastingMembers;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Moves an agent between the {@link SyncState}s, as the package describes. It collects {@code Evidence} and keeps its
 * {@code OwnHistory} in every state, and runs a {@code CatchUp} in all but {@code CURRENT}.
 *
 * <p>The predicates answer three different questions.
 * <ul>
 * <li><b>Has it ever had its peers' state?</b> {@link #hasState} includes earlier runs, and {@link #hasSynchronised}
 *     does not. Both stay true. {@link #isReady} is the latter, except while the agent is incomplete.
 * <li><b>Does it have their entries now?</b> {@link #isInSync} says that some peer has the same, and {@link #isCurrent}
 *     that the agent continues the swarm's history. {@link #hasAllEntries} is its best judgement from both.
 * <li><b>Has it refused an entry?</b> {@link #isIncomplete} holds until the entry may have arrived, and {@link #isFull}
 *     only until it may fit.
 * </ul>
 */
public final class Synchronisation {
    /** How long an agent looks for a peer that kept running, before it concludes that none did. */
    private static final long SEARCH_NANOS = 60 * SECOND;

    /** A current agent is returning after this many of its longest intervals without a match. */
    private static final int UNMATCHED_INTERVALS = 3;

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
    private final Evidence evidence = new Evidence();
    private final OwnHistory history = new OwnHistory();

    /** The state that was last entered. No timer ends {@code CURRENT}, so {@link #state()} may be ahead of this. */
    private SyncState entered = NEW;

    /** Null exactly while the entered state is {@code CURRENT}, once the agent has started. */
    private @Nullable CatchUp catchUp;

    /** Null until the agent refuses an entry. */
    private @Nullable FullState fullState;

    /** Null until it is needed, which it never is in most agents of a large swarm. */
    private @Nullable EphemeralRules ephemeralRules;

    /** Whether the host has restored a history, which may be empty. */
    private boolean restored;

    /** Whether the agent started with a history, so that it had its peers' entries in an earlier run. */
    private boolean synchronisedEarlier;

    /** Whether it has had them in this run, or has stopped waiting for them. */
    private boolean synchronised;

    public Synchronisation(AgentContext local, Timing timing, Extension extension) {
        this.local = local;
        this.timing = timing;
        this.extension = extension;
    }

    // What the agent has

    SyncState state() {
        return entered == CURRENT && isLongUnmatched() ? RETURNING : entered;
    }

    /** Returns whether the agent has ever had its peers' state. Until then, it must not answer from its entries. */
    public boolean hasState() {
        return synchronised || synchronisedEarlier;
    }

    /** Returns whether the agent has had its peers' state since it started, or has stopped waiting for it. */
    public boolean hasSynchronised() {
        return synchronised;
    }

    /** Returns whether the agent {@link #hasSynchronised}, and is not incomplete. */
    public boolean isReady() {
        return synchronised && !isIncomplete();
    }

    /** Returns whether the agent has recently matched a peer, which may lack the same entries. */
    public boolean isInSync() {
        return unmatchedNanos() <= timing.quietIntervalNanosMax();
    }

    /** Returns whether the agent is {@link SyncState#CURRENT}. */
    public boolean isCurrent() {
        return state() == CURRENT;
    }

    /** Returns whether the agent has its peers' entries, as far as it can know. */
    public boolean hasAllEntries() {
        return switch (state()) {
            case CURRENT -> true;
            case NEW, RETURNING -> synchronised && isInSyncOrAlone();
            case INCOMPLETE, REJOINING -> false;
        };
    }

    /** Returns whether the agent has refused an entry, and may still lack it. */
    public boolean isIncomplete() {
        return entered == INCOMPLETE;
    }

    /** Returns whether the agent has refused an entry lately, and has no more room than then. */
    public boolean isFull() {
        return fullState != null && fullState.stillFull(local.state(), local.nowNanos(), timing);
    }

    /** As {@link EphemeralRules#isOnlyLasting}. Every agent asks, so this must not create the rules. */
    public boolean isOnlyLasting() {
        return ephemeralRules != null && ephemeralRules.isOnlyLasting();
    }

    public EphemeralRules ephemeralRules() {
        if (ephemeralRules == null) {
            ephemeralRules = new EphemeralRules(local, extension);
        }
        return ephemeralRules;
    }

    /** Returns whether the next exchange should be with a lasting member. An ephemeral peer may lack the state too. */
    public boolean prefersLastingPeer() {
        return entered != CURRENT && local.roster().isMixed();
    }

    private boolean isInSyncOrAlone() {
        return isInSync() || AbsentMembers.isAlone(local, extension);
    }

    private boolean isLongUnmatched() {
        return evidence.matchedNanos() != NEVER
                && unmatchedNanos() > UNMATCHED_INTERVALS * timing.quietIntervalNanosMax()
                && !isOnlyLasting();
    }

    // Up to when it has it

    /** Returns the time since the last match, which is very long if there was none. */
    public long unmatchedNanos() {
        return local.nowNanos() - evidence.matchedNanos();
    }

    /** Returns when the catch-up began, or else when the open period of the history did. */
    public long sinceMillis() {
        return catchUp == null ? history.openFromMillis() : catchUp.startMillis();
    }

    /** Returns the time up to which peers had the agent's entries: the end of {@link #history()}. */
    public long sharedMillis() {
        return history.endMillis();
    }

    /** Returns the time up to which the agent has all its peers' entries, or {@link Long#MAX_VALUE} for the present. */
    public long completeMillis() {
        long matchedMillis = Math.min(evidence.oldestMissedMillis(), isCurrent() ? Long.MAX_VALUE : sharedMillis());
        return catchUp == null ? matchedMillis : Math.max(matchedMillis, catchUp.drainedMillis());
    }

    /** Returns the start of the first gap in the history that ended after a time, or {@link Long#MAX_VALUE}. */
    public long gapAfter(long millis) {
        History closed = history.closed();
        boolean endsWithGap = !closed.isEmpty() && sinceMillis() > Math.max(millis, closed.endMillis());
        return Math.min(closed.gapAfter(millis), endsWithGap ? closed.endMillis() : Long.MAX_VALUE);
    }

    /** Returns the version above which no peer has this agent's writes. */
    public long heardVersion() {
        return history.heardVersion();
    }

    /** Returns what a host must save with the state. */
    public History history() {
        return new History(history.all().periods(), history.heardVersion(), isIncomplete());
    }

    // The start, and inputs about entries

    /** Restores the history of an earlier run. Without one, {@link #start} assumes that peers had the initial state. */
    public void restore(History saved) {
        history.restore(saved);
        entered = saved.refused() ? INCOMPLETE : entered;
        restored = true;
    }

    public void start() {
        // An agent that starts with peers is part of a simulated swarm that has always been running.
        synchronised = local.peers() > 0;
        if (synchronised) {
            history.extendToNow(local.wallMillis());
            entered = CURRENT;
            return;
        }
        history.upgrade(restored, local.state().lastVersion());
        synchronisedEarlier = !history.closed().isEmpty();
        entered = entered == NEW && synchronisedEarlier ? RETURNING : entered;
        fallBehind(entered);
        check();
    }

    /** Handles a datagram of a peer that would accept this agent's writes. */
    public void onHeard() {
        history.onHeard(local.sentVersion(), local.wallMillis());
    }

    /** Handles a received entry that was applied. */
    public void onApplied(long ageNanos) {
        evidence.onApplied(ageNanos, local.nowNanos(), local.wallMillis());
    }

    /** Records that an old entry was missing from the gossiped state. */
    public void onMissing() {
        evidence.onMissing(local.nowNanos());
    }

    /** Handles a peer's entry that did not fit. */
    public void onRefused(Hash key, long version) {
        fullState = isFull() ? fullState : FullState.of(local.state(), local.nowNanos());
        evidence.lowerOldestMissed(Version.millis(version));
        // The agent now lacks an entry, so it must not answer from its state or raise its watermark.
        CatchUp behind = fallBehind(INCOMPLETE);
        if (extension.hasOtherGroups() && Scope.SWARM.covers(key.prefix())) {
            behind.onRefused(
                    new RefusedEntry(key, version, local.gossipedState().watermark(), local.nowNanos()));
        }
    }

    /** Handles a rejoin that has taken values out of the gossiped state. */
    public void onWithheld() {
        fallBehind(isIncomplete() ? INCOMPLETE : REJOINING);
    }

    /** Handles the end of a rejoin, whether it has succeeded or not. */
    public void onRejoinEnded() {
        if (entered == REJOINING) {
            enter(RETURNING);
        }
    }

    // Comparisons with members of the group

    /** Handles a member with the same root. */
    public void onSame(long peer) {
        onSame(peer, local.wallMillis());
    }

    /** Handles a match: a member has the same entries up to a time. A current agent allocates nothing here. */
    public void onSame(long peer, long untilMillis) {
        returnIfLongUnmatched();
        CatchUp behind = catchUp;
        if (behind == null) {
            extendHistory(untilMillis);
        } else {
            behind.onMatch(untilMillis, isLongUnmatched());
            if (!isIncomplete() && EphemeralRules.areMostBack(local)) {
                behind.extendHistory(untilMillis);
            }
            requestHistory(behind, peer, true);
        }
        evidence.onMatch(local.nowNanos(), isIncomplete());
        if (ephemeralRules != null || EphemeralRules.mayApply(local)) {
            ephemeralRules().onMatch(peer);
        }
    }

    /** Handles a member's response that it did not match a digest. {@link #onSame} or {@link #onDiffers} may follow. */
    public void onResponse(long watermark) {
        returnIfLongUnmatched();
        CatchUp behind = catchUp;
        if (behind == null) {
            evidence.onResponse(local.nowNanos());
            return;
        }
        behind.onResponse();
        if (watermark == local.state().watermark()) {
            behind.onContact();
            if (behind.hasDrainedPeers() && recover(behind)) {
                behind.onDrained();
            }
        }
    }

    /** Handles a member whose root still differs after its response, although its watermark is the same. */
    public void onDiffers(long peer, long roundTripNanos) {
        // The digest carried this agent's writes up to when it was sent. Using the time of the response would count
        // later writes as replicated.
        long sentMillis = local.wallMillis() - roundTripNanos / NANOS_PER_MILLI;
        if (evidence.lacksOnlyInFlight(local.nowNanos(), isIncomplete())) {
            onSame(peer, sentMillis);
        } else if (isCurrent() && isInSync()) {
            extendHistory(sentMillis);
        } else if (catchUp != null && needsWitnessWithoutMatch()) {
            requestHistory(catchUp, peer, false);
        }
    }

    private void extendHistory(long millis) {
        history.extend(millis, Version.millis(local.clock().last()), local.wallMillis());
    }

    // The exchange of histories

    private void requestHistory(CatchUp behind, long peer, boolean matched) {
        Member member = local.roster().find(peer);
        if (member != null && EphemeralRules.acceptsHistoryOf(local, member)) {
            behind.request().sendIfDue(local, member, matched, synchronised ? SECOND : timing.hotIntervalNanos());
        }
    }

    /** Responds to a request for the history. The response is empty if the agent cannot vouch for its state. */
    public void serve(Reply reply) {
        Bytes bytes = mayLackCoveredEntries() ? Bytes.NONE : served().bytes();
        reply.add(new Message.Chunk(History.CONTENT, bytes.length(), 0, bytes));
    }

    /** Returns whether the gossiped state may lack entries from the periods that the history covers. */
    private boolean mayLackCoveredEntries() {
        // A stale peer may have matched this agent while this agent still lacked entries. A history would end that
        // peer's rejoin, and it would discard values that the swarm still has.
        boolean lackedJustNow = local.state().watermark() != Version.NEVER
                && local.nowNanos() - evidence.missingNanos() < SECOND
                && (catchUp != null || local.wallMillis() - history.openFromMillis() < SECOND / NANOS_PER_MILLI);
        return local.isRejoining() || lackedJustNow || isIncomplete();
    }

    private History served() {
        if (isCurrent()) {
            return history.closed().with(history.openFromMillis(), local.wallMillis());
        }
        // A newcomer has no history of its own. Unless it adds those of the peers that it has matched, a stale agent
        // takes it for a new swarm, and publishes deleted values.
        History learnt = catchUp == null ? History.NONE : catchUp.learnt();
        return history.closed().union(withoutPresent(history.all().union(learnt)));
    }

    /** Adds the history of a state that the agent has fetched. */
    public void inherit(History theirs) {
        history.inherit(withoutPresent(theirs));
    }

    /** Removes the last moments of a history, which a peer would take as proof that this agent kept running. */
    private History withoutPresent(History periods) {
        return periods.upTo(local.wallMillis() - 2 * driftMillis());
    }

    /** Handles a peer's history, and returns whether it was accepted. That requires a recent match with that peer. */
    public boolean onHistory(History theirs, long peer) {
        CatchUp behind = catchUp;
        if (behind == null) {
            return false;
        }
        if (needsWitnessWithoutMatch()
                && behind.isDowntimeCoveredBy(theirs)
                && LastingMembers.decides(local, extension, peer)) {
            Witness.report(local, behind.isStopTimeValid());
        }
        // A peer that serves no history may lack the entries that this agent has withheld or refused.
        if (!behind.request().awaits(peer) || (theirs.isEmpty() && (local.isRejoining() || isIncomplete()))) {
            return false;
        }
        behind.request().close();
        if (!recover(behind)) {
            return false;
        }
        behind.onHistory(theirs);
        // The history of a peer that has just restarted also ends at about the present. The peer kept running only if
        // its history extends beyond the start of the catch-up.
        if (theirs.endMillis() >= behind.startMillis()
                && Math.abs(theirs.endMillis() - local.wallMillis()) <= driftMillis()) {
            continuePeersHistory(behind);
        }
        return true;
    }

    /**
     * Returns whether the agent must learn without a match what happened while it was stopped. Until it has, peers keep
     * their tombstones for the members that it awaits, and those tombstones may be what it has no room for.
     */
    private boolean needsWitnessWithoutMatch() {
        return isIncomplete() && Witness.isSought(local);
    }

    private long driftMillis() {
        return timing.driftNanosMax() / NANOS_PER_MILLI;
    }

    // Timeouts

    /** Ends the waits of a catch-up that have lasted long enough. Called after most inputs. */
    public void check() {
        CatchUp behind = catchUp;
        if (behind == null || local.lifecycle() != Lifecycle.READY) {
            return;
        }
        if (!synchronised) {
            behind.correctStart();
        }
        // An agent that requests no entries, or that no peer responds to, must not take the silence for completeness.
        if (isFull() || (!synchronised && behind.isNewAndUnanswered() && !AbsentMembers.isAlone(local, extension))) {
            onMissing();
        }
        behind.notePeers();
        synchronised |= !behind.hasHadPeers(); // there is nobody to wait for
        if (isIncomplete()) {
            checkIncomplete(behind);
            return;
        }
        synchronised |= (isInSync() && behind.isColdStartOver()) || evidence.isQuiet(local.nowNanos());
        if (synchronised) {
            Witness.report(local, false);
            checkSearch(behind);
        }
    }

    /** Incomplete agents serve no history. If all are incomplete, only these timeouts let them recover. */
    private void checkIncomplete(CatchUp behind) {
        if (behind.elapsedNanos() >= SEARCH_NANOS) {
            Witness.report(local, false);
        }
        if (evidence.isQuiet(local.nowNanos()) && isInSyncOrAlone()) {
            recover(behind);
        }
    }

    /** Makes the agent current if no peer kept running: the swarm is new, or only returning agents match. */
    private void checkSearch(CatchUp behind) {
        if (local.isRejoining()) {
            return;
        }
        long searchNanos = Math.min(SEARCH_NANOS, timing.tombstoneNanos());
        // New agents that reach only each other cannot be told from a new swarm, so they too are ready and current.
        if (behind.isSwarmNew()) {
            becomeCurrent(behind, behind.startMillis());
        } else if (isInSync() && behind.hasHadHistoryFor(searchNanos)) {
            becomeCurrent(behind, local.wallMillis() - searchNanos / NANOS_PER_MILLI);
        }
    }

    // Transitions

    private void returnIfLongUnmatched() {
        if (catchUp == null && isLongUnmatched()) {
            fallBehind(RETURNING);
        }
    }

    /** Enters a state other than {@code CURRENT}. Earlier matches no longer count. */
    private CatchUp fallBehind(SyncState next) {
        CatchUp behind = catchUp;
        if (behind == null) {
            history.close();
            behind = new CatchUp(local, history, evidence);
            catchUp = behind;
        } else {
            behind.discardMatches();
        }
        onMissing();
        enter(next);
        return behind;
    }

    /** Ends the state {@link SyncState#INCOMPLETE} if it can, and returns whether the agent is now in another. */
    private boolean recover(CatchUp behind) {
        if (isIncomplete() && !behind.awaitsRefusedEntry()) {
            enter(local.isRejoining() ? REJOINING : RETURNING);
        }
        return !isIncomplete();
    }

    /** Makes the agent current, because it has matched a peer that kept running. */
    private void continuePeersHistory(CatchUp behind) {
        long stoppedMillis = behind.isStopTimeValid() ? history.closed().endMillis() : 0;
        becomeCurrent(behind, behind.matchedEndMillis());
        history.extendToNow(local.wallMillis());
        Witness.report(local, stoppedMillis > 0 && gapAfter(stoppedMillis) == Long.MAX_VALUE);
    }

    private void becomeCurrent(CatchUp behind, long fromMillis) {
        behind.finish(fromMillis);
        catchUp = null;
        synchronised = true;
        enter(CURRENT);
    }

    private void enter(SyncState next) {
        assert entered == next || entered.mayBecome(next) : entered + " cannot become " + next;
        assert (next == CURRENT) == (catchUp == null) : "an agent catches up exactly while it is not current";
        entered = next;
        local.incomplete(isIncomplete());
    }
}
