package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.wire.Bytes;
import org.jspecify.annotations.Nullable;

/** What a voter's part in an agreement asks of the world around it. Called only from within a call on {@link Agreement}. */
public interface AgreementHost {
    /** Returns a new block to propose; null if there is nothing to decide here yet. */
    @Nullable
    Block propose();

    /**
     * Returns whether a block follows from the chain: whether it fits the block before it, and its outcomes fit its answers.
     * All honest voters say the same, at any time.
     */
    boolean isSound(Block block);

    /** Judges a sound block that is proposed for the first time, by what this voter knows now. */
    Judgement judge(Block block);

    /** Signs a message in this voter's name. */
    Bytes sign(Signed message);

    /**
     * Keeps a state, so that a restart finds it.
     *
     * @return whether it is on disk. If not, the voter does not send what it has just signed
     */
    boolean keep(VoterState state);

    /** Sends a message to all other voters. */
    void send(Signed message);

    /** Calls {@link Agreement#expire} after a time. */
    void schedule(long delayNanos, Step step, int round);

    /** Calls {@link Agreement#retry} after a time. */
    void scheduleRetry(long delayNanos);

    /** Takes the decision. */
    void decided(Decision decision);
}
