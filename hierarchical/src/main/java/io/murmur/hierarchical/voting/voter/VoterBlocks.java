package io.murmur.hierarchical.voting.voter;

import io.murmur.hierarchical.voting.agreement.VoterState;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.protocol.host.AgentContext;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The blocks that a voter works on: the open one, one that rests, and the last one that was decided. */
final class VoterBlocks {
    private final AgentContext local;
    private final Function<VoterState, OpenBlock> making;

    /** The block that the voters agree on now; null while there is nothing to decide. */
    private @Nullable OpenBlock open;

    private long openedNanos;

    /** The round in which this voter is. */
    private int reachedRound;

    /**
     * The block that was open until its reason was gone, such as a vote for nothing, or a revoked passport that was renewed. It takes
     * no time, but still answers voters that are behind.
     */
    private @Nullable OpenBlock resting;

    /** The block before, for voters that have not heard of its decision. */
    private @Nullable OpenBlock last;

    /** @param making makes the block in which a voter is in a state */
    VoterBlocks(AgentContext local, Function<VoterState, OpenBlock> making) {
        this.local = local;
        this.making = making;
    }

    @Nullable
    OpenBlock open() {
        return open;
    }

    /** Returns the block of this height if this voter still knows what was said of it. */
    @Nullable
    OpenBlock at(long height) {
        if (open != null && open.height() == height) {
            return open;
        }
        if (resting != null && resting.height() == height) {
            return resting;
        }
        return last != null && last.height() == height ? last : null;
    }

    /** Returns whether a round of the resting block is over here. What it decided elsewhere comes as a certificate. */
    boolean isOver(int round) {
        return resting != null && round < resting.agreement().state().round();
    }

    /** Begins to agree on the block of this height, or goes on with it. */
    OpenBlock begin(long height) {
        OpenBlock block = resting;
        if (block == null) {
            return begin(VoterState.at(height));
        }
        enter(block);
        block.agreement().wake();
        return block;
    }

    /** Goes on as a voter that is in this state. */
    OpenBlock begin(VoterState state) {
        OpenBlock block = making.apply(state);
        enter(block);
        block.agreement().start();
        return block;
    }

    private void enter(OpenBlock block) {
        open = block;
        resting = null;
        openedNanos = local.nowNanos();
        reachedRound = block.agreement().state().round();
    }

    /** Returns how long the open block has been open, in nanoseconds. */
    long openForNanos() {
        return local.nowNanos() - openedNanos;
    }

    /** Takes the news that the open block has reached a round, which may be the one that it was in. */
    void reached(int round, long height) {
        if (round > reachedRound) {
            local.observe(new DecisionEvent.RoundFailed(height, reachedRound));
            reachedRound = round;
        }
    }

    /** Lets the open block rest, since there is no reason for it any more. */
    void rest() {
        resting = open;
        open = null;
    }

    /** Takes the news that all blocks below this height are decided. */
    void decided(long height) {
        if (open != null && open.height() < height) {
            last = open;
            open = null;
        }
        resting = null;
    }

    /** Ends the open block. */
    void end() {
        open = null;
    }
}
