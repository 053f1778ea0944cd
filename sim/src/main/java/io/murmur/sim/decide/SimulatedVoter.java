package io.murmur.sim.decide;

import io.murmur.hierarchical.voting.agreement.Agreement;
import io.murmur.hierarchical.voting.agreement.AgreementHost;
import io.murmur.hierarchical.voting.agreement.AgreementSettings;
import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Exchange;
import io.murmur.hierarchical.voting.agreement.Judgement;
import io.murmur.hierarchical.voting.agreement.Missing;
import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.agreement.Step;
import io.murmur.hierarchical.voting.agreement.VoterState;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A voter with its disk, its clock and its crashes. It follows the rules. What others hear of it is up to its {@link Voice}. */
final class SimulatedVoter implements AgreementHost {
    /** The longest time from a crash to the restart. */
    static final long DOWN_NANOS = 2 * Timeline.SECOND;

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long ASK_NANOS = 50 * Timeline.MILLI;
    private static final long START_WITHIN_NANOS = 100 * Timeline.MILLI;
    private static final long CLOCK_MILLIS = 6_000;
    private static final int FULL_DISK = 50;

    private final Seat seat;
    private final VotingPlan plan;
    private final VotedQuestion question;
    private final IdealSignatures signatures;
    private final VotersNetwork network;
    private final Timeline time;
    private final Voice voice;
    private final SplittableRandom random;
    private final long clockMillis;
    private VoterState disk;
    private @Nullable Running running;

    /** What a crash ends. Each start makes another one, so it is no record. */
    private static final class Running {
        private final Agreement agreement;
        private final Exchange exchange;

        Running(Agreement agreement, Exchange exchange) {
            this.agreement = agreement;
            this.exchange = exchange;
        }
    }

    /** How a voter speaks to the others. */
    interface Voice {
        /** Tells all others what it signed. */
        void say(Signed message);

        /** Returns what it tells another voter that asks for lost messages. */
        default List<Signed> answer(int other, List<Signed> answer) {
            return answer;
        }

        /** Returns whether it asks the others for lost messages. */
        default boolean asks() {
            return true;
        }

        /** Takes what another voter says, beside the voter itself. */
        default void overhear(Signed message) {
            // those that follow the rules need no more than the voter does
        }

        void decided(Decision decision);
    }

    SimulatedVoter(Seat seat, Surroundings around, Voice voice, SplittableRandom random) {
        this.seat = seat;
        this.plan = around.plan();
        this.question = around.question();
        this.signatures = around.signatures();
        this.network = around.network();
        this.time = around.time();
        this.voice = voice;
        this.random = random;
        this.clockMillis = random.nextLong(-CLOCK_MILLIS, CLOCK_MILLIS + 1);
        this.disk = VoterState.at(0);
    }

    Seat seat() {
        return seat;
    }

    /** Plans when it starts, and whether it crashes before the network is timely. */
    void plan() {
        time.after(random.nextLong(START_WITHIN_NANOS), this::start);
        if (crashes(random.nextInt())) {
            long latestNanos = plan.network().timelyNanos() - DOWN_NANOS;
            long crashNanos = random.nextLong(START_WITHIN_NANOS, latestNanos);
            time.after(crashNanos, () -> running = null);
            time.after(crashNanos + random.nextLong(DOWN_NANOS), this::restart);
        }
    }

    /** The last bit counts most. So the voters that crash are those of earlier releases, which drew one of two. */
    private boolean crashes(int luck) {
        return Integer.toUnsignedLong(Integer.reverse(luck)) < plan.crashes() * (1L << Integer.SIZE);
    }

    void restart() {
        for (BrokenRule rule : BrokenRule.values()) {
            disk = breaks(rule) ? rule.remembered(disk) : disk;
        }
        start();
    }

    /** Only honest voters do: what liars do wrong is said of them. */
    private boolean breaks(BrokenRule rule) {
        return !seat.isLiar() && plan.breaks().contains(rule);
    }

    private void start() {
        Agreement agreement = new Agreement(
                question.counted(), seat.voter(), question.epoch().seed(), disk, AgreementSettings.LOCAL, this);
        Running started = new Running(agreement, new Exchange(agreement, seat.voter()));
        running = started;
        agreement.start();
        ask(started);
    }

    /** Asks another voter for lost messages, again and again until there is a decision. */
    private void ask(Running asking) {
        if (asking != running || asking.agreement.decision() != null || network.size() == 1) {
            return;
        }
        Missing missing = asking.exchange.ask();
        int other = (seat.voter() + 1 + random.nextInt(network.size() - 1)) % network.size();
        if (voice.asks()) {
            network.send(seat, other, voter -> voter.answer(missing));
        }
        time.after(ASK_NANOS, () -> ask(asking));
    }

    private void answer(Missing missing) {
        if (running != null) {
            List<Signed> answer = voice.answer(missing.voter(), running.exchange.answer(missing));
            if (!answer.isEmpty()) {
                network.send(seat, missing.voter(), voter -> voter.hear(seat, answer));
            }
        }
    }

    /** Takes messages that another voter sent, its own or those of others. */
    void hear(Seat from, List<Signed> messages) {
        for (Signed message : messages) {
            if (running != null && isTrusted(from, message)) {
                voice.overhear(message);
                running.agreement.receive(message);
            }
        }
    }

    /** Checks only what liars send. An honest voter has checked what it passes on, and checking all takes long. */
    private boolean isTrusted(Seat from, Signed message) {
        return !from.isLiar() || breaks(BrokenRule.SKIPS_SIGNATURES) || signatures.isGenuine(message, question.epoch());
    }

    /** Returns the time of its clock, which is some seconds wrong. */
    private long nowMillis() {
        return START_MILLIS + clockMillis + time.nowNanos() / Timeline.MILLI;
    }

    @Override
    public Block propose() {
        return question.block(nowMillis());
    }

    @Override
    public boolean isSound(Block block) {
        return question.isSound(block);
    }

    @Override
    public Judgement judge(Block block) {
        return question.isTrue(block, nowMillis()) ? Judgement.ACCEPTED : Judgement.REFUSED;
    }

    @Override
    public Bytes sign(Signed message) {
        return signatures.sign(message, question.epoch());
    }

    @Override
    public boolean keep(VoterState state) {
        if (!network.isTimely() && random.nextInt(FULL_DISK) == 0) {
            return false;
        }
        disk = state;
        return true;
    }

    @Override
    public void send(Signed message) {
        voice.say(message);
    }

    @Override
    public void schedule(long delayNanos, Step step, int round) {
        after(delayNanos, agreement -> agreement.expire(step, round));
    }

    @Override
    public void scheduleRetry(long delayNanos) {
        after(delayNanos, Agreement::retry);
    }

    /** Does something later, unless the voter crashes before. */
    private void after(long delayNanos, Consumer<Agreement> action) {
        Running waiting = running;
        time.after(delayNanos, () -> {
            if (waiting != null && waiting == running) {
                action.accept(waiting.agreement);
            }
        });
    }

    @Override
    public void decided(Decision decision) {
        voice.decided(decision);
    }
}
