package io.murmur.voting.voter;

import io.murmur.protocol.host.AgentContext;
import io.murmur.voting.agreement.VoterState;
import io.murmur.voting.chain.DecisionEvent;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A voter's agreements: the open one, a suspended one, and the last decided one. */
final class VoterBlocks {
    private final AgentContext local;
    private final Function<VoterState, OpenBlock> factory;

    /** The agreement in progress; null while there is nothing to decide. */
    private @Nullable OpenBlock open;

    private long openedNanos;

    /** The open agreement's current round. */
    private int reachedRound;

    /**
     * An agreement with nothing left to decide, for example after a stray nil vote or the renewal of a revoked
     * passport. Its timeouts are ignored, but it still responds to voters that are behind.
     */
    private @Nullable OpenBlock suspended;

    /** The previous height, retained for voters that missed its decision. */
    private @Nullable OpenBlock last;

    VoterBlocks(AgentContext local, Function<VoterState, OpenBlock> factory) {
        this.local = local;
        this.factory = factory;
    }

    @Nullable
    OpenBlock open() {
        return open;
    }

    /** Returns the agreement for a height, or null if it is not retained. */
    @Nullable
    OpenBlock at(long height) {
        if (open != null && open.height() == height) {
            return open;
        }
        if (suspended != null && suspended.height() == height) {
            return suspended;
        }
        return last != null && last.height() == height ? last : null;
    }

    /** Returns whether the suspended agreement has left a round. A decision in that round arrives as a certificate. */
    boolean isOver(int round) {
        return suspended != null && round < suspended.agreement().state().round();
    }

    /** Starts the agreement for a height, or resumes the suspended one. */
    OpenBlock start(long height) {
        OpenBlock block = suspended;
        if (block == null) {
            return start(VoterState.at(height));
        }
        enter(block);
        block.agreement().resume();
        return block;
    }

    /** Starts an agreement from the given state. */
    OpenBlock start(VoterState state) {
        OpenBlock block = factory.apply(state);
        enter(block);
        block.agreement().start();
        return block;
    }

    private void enter(OpenBlock block) {
        open = block;
        suspended = null;
        openedNanos = local.nowNanos();
        reachedRound = block.agreement().state().round();
    }

    long openForNanos() {
        return local.nowNanos() - openedNanos;
    }

    /** Records the open agreement's round, and reports the previous round as failed if it advanced. */
    void reached(int round, long height) {
        if (round > reachedRound) {
            local.observe(new DecisionEvent.RoundFailed(height, reachedRound));
            reachedRound = round;
        }
    }

    /** Suspends the open agreement. */
    void suspend() {
        suspended = open;
        open = null;
    }

    /** Retires the agreements below a height, which are decided. */
    void decided(long height) {
        if (open != null && open.height() < height) {
            last = open;
            open = null;
        }
        suspended = null;
    }

    void stop() {
        open = null;
    }
}
