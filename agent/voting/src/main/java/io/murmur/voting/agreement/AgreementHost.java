package io.murmur.voting.agreement;

import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** The environment of an {@link Agreement}. Its methods are called only from within calls to the agreement. */
public interface AgreementHost {
    /** Returns a new block to propose; null if there is nothing to decide yet. */
    @Nullable
    Block propose();

    /**
     * Returns whether a block extends the chain and its outcomes match its answers. Deterministic: all honest voters
     * return the same at any time.
     */
    boolean isWellFormed(Block block);

    /**
     * Evaluates a well-formed block against this voter's current knowledge when it is first proposed.
     *
     * <p>Honest voters may disagree on this, and it changes with time. So a proposal with a valid round is not
     * evaluated: its quorum of prevotes stands in, or voters could reject the block that others are locked on for ever.
     */
    Judgement evaluate(Block block);

    /** Signs a message with this voter's key. */
    Bytes sign(Signed message);

    /**
     * Persists the state.
     *
     * @return whether it is durable. If not, the voter withholds the message that it has just signed
     */
    boolean persist(VoterState state);

    /** Sends a message to all other voters. */
    void broadcast(Signed message);

    /** Schedules a call of {@link Agreement#onTimeout}. */
    void scheduleTimeout(long delayNanos, Step step, int round);

    /** Schedules a call of {@link Agreement#retry}. */
    void scheduleRetry(long delayNanos);

    /** Reports the decision. */
    void onDecision(Decision decision);
}
