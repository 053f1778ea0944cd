package io.murmur.protocol.sync;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;
import static io.murmur.protocol.sync.Evidence.NEVER;
import static io.murmur.protocol.sync.Evidence.QUIET_NANOS;
import static io.murmur.protocol.sync.Evidence.SECOND;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/** What an agent learns from the moment that it starts, or ceases to be current, until it is current. */
final class CatchUp {
    /** How long agents that all start together look for a peer that kept running, before they become ready. */
    private static final long COLD_START_NANOS = SECOND;

    private static final long QUIET_MILLIS = QUIET_NANOS / NANOS_PER_MILLI;

    private final AgentContext local;
    private final OwnHistory history;
    private final Evidence evidence;
    private final HistoryRequest request = new HistoryRequest();

    /** When the catch-up began. */
    private final long startNanos;

    /** The same moment on the wall clock. */
    private long startMillis;

    /** The union of the histories of the peers that the agent has matched. */
    private History matched = History.NONE;

    /** When the first of those arrived, since the agent last refused or withheld entries. */
    private long firstHistoryNanos = NEVER;

    /** When the present series of matches began, or 0. */
    private long firstMatchMillis;

    /**
     * The periods in which peers with the agent's watermark responded without a match. The history that it serves
     * includes them, because it may have received and deleted those peers' values meanwhile.
     */
    private History contacted = History.NONE;

    /** When a peer last responded that its root differs. */
    private long differedNanos = NEVER;

    /**
     * The time up to which the agent has every entry that its peers could send, although it has matched none of them,
     * or 0. Incomplete peers may never match.
     */
    private long drainedMillis;

    /** The last refused entry that a match cannot account for. */
    private @Nullable RefusedEntry refused;

    /** Whether the roster has listed a live peer. */
    private boolean hadPeers;

    /** Begins a catch-up. The history must have no open period. */
    CatchUp(AgentContext local, OwnHistory history, Evidence evidence) {
        this.local = local;
        this.history = history;
        this.evidence = evidence;
        startNanos = local.nowNanos();
        startMillis = local.wallMillis();
        if (startNanos - evidence.matchedNanos() < QUIET_NANOS) {
            contacted = History.NONE.with(history.closed().endMillis(), startMillis);
        }
    }

    HistoryRequest request() {
        return request;
    }

    long elapsedNanos() {
        return local.nowNanos() - startNanos;
    }

    long startMillis() {
        return startMillis;
    }

    /** Recomputes the start, because peers may have corrected the agent's clock since. */
    void correctStart() {
        startMillis = (local.wallNanos() - elapsedNanos()) / NANOS_PER_MILLI;
    }

    /** Returns whether the history's end shows when the agent stopped. If it is after the start, a clock was wrong. */
    boolean isStopTimeValid() {
        return history.closed().endMillis() <= startMillis + 1;
    }

    /** Returns whether one period of a peer's history covers the time from the end of this agent's to the start. */
    boolean isDowntimeCoveredBy(History theirs) {
        long endMillis = history.closed().endMillis();
        return theirs.endOfPeriodAt(endMillis) >= Math.max(startMillis, endMillis);
    }

    /** Restarts the wait for missing entries at the first peer, because none could arrive before. */
    void notePeers() {
        if (!hadPeers && local.peers() > 0) {
            hadPeers = true;
            evidence.onMissing(local.nowNanos());
        }
    }

    boolean hasHadPeers() {
        return hadPeers;
    }

    /** Discards the matches so far, because the agent has since refused or withheld entries. */
    void discardMatches() {
        request.close();
        drainedMillis = 0;
        firstHistoryNanos = NEVER;
    }

    void onRefused(RefusedEntry entry) {
        refused = entry;
    }

    boolean awaitsRefusedEntry() {
        return refused != null && !refused.isResolved(local.gossipedState(), local.nowNanos());
    }

    /** Handles a response whose root differs. */
    void onResponse() {
        differedNanos = local.nowNanos();
    }

    /** Handles such a response from a peer with this agent's watermark. */
    void onContact() {
        long nowMillis = local.wallMillis();
        long lastMillis = contacted.endMillis();
        contacted = contacted.with(lastMillis > nowMillis - QUIET_MILLIS ? lastMillis : nowMillis, nowMillis);
    }

    /**
     * Returns whether peers have long responded without sending a missing entry. An agent with room to spare would have
     * received any that they have.
     */
    boolean hasDrainedPeers() {
        return contacted.endOfPeriodAt(local.wallMillis() - QUIET_MILLIS) >= local.wallMillis()
                && evidence.isQuiet(local.nowNanos())
                && local.state().fill() < Limits.ROOM * 7 / 8
                && !local.isRejoining();
    }

    void onDrained() {
        drainedMillis = local.wallMillis() - QUIET_MILLIS;
    }

    long drainedMillis() {
        return drainedMillis;
    }

    /** Handles a match up to a time, which starts a new series if the last one is long ago. */
    void onMatch(long millis, boolean afterPause) {
        firstMatchMillis = firstMatchMillis == 0 || afterPause ? millis : firstMatchMillis;
    }

    /**
     * Adds the series of matches to the history, although no peer kept running. Writes that follow a restart of the
     * whole swarm would otherwise count as never replicated, and a later rejoin would publish them even if they were
     * deleted.
     */
    void extendHistory(long millis) {
        boolean hasNewerEntry =
                history.endMillis() <= Version.millis(local.clock().last());
        if (hasNewerEntry && !history.closed().isEmpty() && !local.isRejoining()) {
            history.addTogether(firstMatchMillis, millis);
        }
    }

    /** Handles the history of a peer that the agent has matched. */
    void onHistory(History theirs) {
        matched = matched.union(theirs.upTo(local.wallMillis()));
        firstHistoryNanos = firstHistoryNanos == NEVER ? local.nowNanos() : firstHistoryNanos;
    }

    /** Returns the periods that the agent knows of only through its peers. */
    History learnt() {
        return contacted.union(matched);
    }

    long matchedEndMillis() {
        return matched.endMillis();
    }

    /** Returns whether the first history of a matched peer arrived at least so long ago. */
    boolean hasHadHistoryFor(long nanos) {
        return firstHistoryNanos != NEVER && local.nowNanos() - firstHistoryNanos >= nanos;
    }

    /** Returns whether the agent has matched a peer, and looked long enough for a better one to become ready. */
    boolean isColdStartOver() {
        // New agents match each other. While another peer has a different state, they must not conclude that the swarm
        // is new, or they would become ready without its entries.
        boolean peerDiffers = history.closed().isEmpty() && local.nowNanos() - differedNanos < COLD_START_NANOS;
        return hasHadHistoryFor(COLD_START_NANOS) && evidence.matchedNanos() >= evidence.missingNanos() && !peerDiffers;
    }

    /** Returns whether the agent has at most a part of the state, and no peer responds that could supply the rest. */
    boolean isNewAndUnanswered() {
        return history.closed().isEmpty()
                && local.nowNanos() - Math.max(differedNanos, evidence.matchedNanos()) >= QUIET_NANOS / 2;
    }

    /** Returns whether neither the agent nor any peer that it has matched has a history. */
    boolean isSwarmNew() {
        return history.closed().isEmpty() && matched.isEmpty();
    }

    /** Ends the catch-up, and opens a period of the history at a time. */
    void finish(long fromMillis) {
        history.open(fromMillis, matched, contacted, local.wallMillis());
    }
}
