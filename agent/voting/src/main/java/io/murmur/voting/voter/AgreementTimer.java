package io.murmur.voting.voter;

import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.voting.agreement.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consensus timer. All fields are packed into the token, so a stale timer can be recognised.
 *
 * @param height the low bits of the height at which it was set
 * @param step the step that times out; null for the retry of a failed write
 */
record AgreementTimer(long height, int round, @Nullable Step step) {
    private static final List<Step> STEPS = List.of(Step.PROPOSE, Step.PREVOTE, Step.PRECOMMIT);
    private static final int STEP_BITS = 2;
    private static final int ROUND_BITS = 16;
    private static final long HEIGHT_MASK = (1L << 36) - 1;

    static AgreementTimer of(long token) {
        long turn = Timer.turn(token);
        int step = (int) turn & ((1 << STEP_BITS) - 1);
        return new AgreementTimer(
                turn >>> (STEP_BITS + ROUND_BITS),
                (int) (turn >>> STEP_BITS) & ((1 << ROUND_BITS) - 1),
                step < STEPS.size() ? STEPS.get(step) : null);
    }

    long token() {
        int number = step == null ? STEPS.size() : STEPS.indexOf(step);
        long turn = ((height & HEIGHT_MASK) << ROUND_BITS | round) << STEP_BITS | number;
        return Timer.token(TimerKinds.AGREEMENT, turn);
    }

    boolean isAt(long other) {
        return height == (other & HEIGHT_MASK);
    }
}
