package io.murmur.sim.decide;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.voting.IdealSignatures;
import io.murmur.voting.agreement.Agreement;
import io.murmur.voting.agreement.AgreementHost;
import io.murmur.voting.agreement.AgreementSettings;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Judgement;
import io.murmur.voting.agreement.Missing;
import io.murmur.voting.agreement.Retransmission;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.VoterState;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A voter with a disk, a clock and crashes. It follows the protocol; its {@link Behaviour} determines what it sends. */
final class SimulatedVoter implements AgreementHost {
    /** The maximum time from a crash to the restart. */
    static final long DOWN_NANOS = 2 * Timeline.SECOND;

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long RETRANSMIT_NANOS = 50 * Timeline.MILLI;
    private static final long START_WITHIN_NANOS = 100 * Timeline.MILLI;
    private static final long CLOCK_MILLIS = 6_000;
    private static final int FULL_DISK = 50;

    private final VoterEndpoint endpoint;
    private final VotingPlan plan;
    private final VotedQuestion question;
    private final IdealSignatures signatures;
    private final VotersNetwork network;
    private final Timeline time;
    private final Behaviour behaviour;
    private final SplittableRandom random;
    private final long clockMillis;
    private VoterState disk;
    private @Nullable Running running;

    /** The state that a crash discards. Not a record, because instances are compared by identity. */
    private static final class Running {
        private final Agreement agreement;
        private final Retransmission retransmission;

        Running(Agreement agreement, Retransmission retransmission) {
            this.agreement = agreement;
            this.retransmission = retransmission;
        }
    }

    /** Controls what a voter sends. */
    interface Behaviour {
        /** Sends a signed message to the other voters. */
        void broadcast(Signed message);

        /** Returns the messages to send in response to another voter's retransmission request. */
        default List<Signed> respond(int other, List<Signed> response) {
            return response;
        }

        /** Returns whether the voter sends retransmission requests. */
        default boolean sendsRequests() {
            return true;
        }

        /** Observes a received message. */
        default void observe(Signed message) {
            // honest voters need no hook
        }

        void onDecision(Decision decision);
    }

    SimulatedVoter(VoterEndpoint endpoint, VotingContext context, Behaviour behaviour, SplittableRandom random) {
        this.endpoint = endpoint;
        this.plan = context.plan();
        this.question = context.question();
        this.signatures = context.signatures();
        this.network = context.network();
        this.time = context.time();
        this.behaviour = behaviour;
        this.random = random;
        this.clockMillis = random.nextLong(-CLOCK_MILLIS, CLOCK_MILLIS + 1);
        this.disk = VoterState.at(0);
    }

    VoterEndpoint endpoint() {
        return endpoint;
    }

    /** Schedules the start, and possibly a crash before the network is timely. */
    void plan() {
        time.after(random.nextLong(START_WITHIN_NANOS), this::start);
        if (crashes(random.nextInt())) {
            long latestNanos = plan.network().timelyNanos() - DOWN_NANOS;
            long crashNanos = random.nextLong(START_WITHIN_NANOS, latestNanos);
            time.after(crashNanos, () -> running = null);
            time.after(crashNanos + random.nextLong(DOWN_NANOS), this::restart);
        }
    }

    /** Reverses the bits, which keeps the voters that known seeds crash. */
    private boolean crashes(int bits) {
        return Integer.toUnsignedLong(Integer.reverse(bits)) < plan.crashes() * (1L << Integer.SIZE);
    }

    void restart() {
        for (BrokenRule rule : BrokenRule.values()) {
            disk = breaks(rule) ? rule.afterCrash(disk) : disk;
        }
        start();
    }

    /** Only honest voters break rules. Byzantine behaviour is configured separately. */
    private boolean breaks(BrokenRule rule) {
        return !endpoint.isByzantine() && plan.breaks().contains(rule);
    }

    private void start() {
        Agreement agreement = new Agreement(
                question.counted(), endpoint.voter(), question.epoch().seed(), disk, AgreementSettings.LOCAL, this);
        Running started = new Running(agreement, new Retransmission(agreement, endpoint.voter()));
        running = started;
        agreement.start();
        requestMissing(started);
    }

    /** Periodically requests lost messages from a random voter until there is a decision. */
    private void requestMissing(Running instance) {
        if (instance != running || instance.agreement.decision() != null || network.size() == 1) {
            return;
        }
        Missing missing = instance.retransmission.nextRequest();
        int other = (endpoint.voter() + 1 + random.nextInt(network.size() - 1)) % network.size();
        if (behaviour.sendsRequests()) {
            network.send(endpoint, other, voter -> voter.respond(missing));
        }
        time.after(RETRANSMIT_NANOS, () -> requestMissing(instance));
    }

    private void respond(Missing missing) {
        if (running != null) {
            List<Signed> response = behaviour.respond(missing.voter(), running.retransmission.respond(missing));
            if (!response.isEmpty()) {
                network.send(endpoint, missing.voter(), voter -> voter.receive(endpoint, response));
            }
        }
    }

    /** Handles messages that another voter sent or relayed. */
    void receive(VoterEndpoint from, List<Signed> messages) {
        for (Signed message : messages) {
            if (running != null && isTrusted(from, message)) {
                behaviour.observe(message);
                running.agreement.receive(message);
            }
        }
    }

    /** Verifies only messages from Byzantine senders, for speed. An honest voter has verified what it relays. */
    private boolean isTrusted(VoterEndpoint from, Signed message) {
        return !from.isByzantine()
                || breaks(BrokenRule.SKIPS_SIGNATURES)
                || signatures.isAuthentic(message, question.epoch());
    }

    /** Returns the voter's wall-clock time, which is skewed by some seconds. */
    private long wallMillis() {
        return START_MILLIS + clockMillis + time.nowNanos() / Timeline.MILLI;
    }

    @Override
    public Block propose() {
        return question.block(wallMillis());
    }

    @Override
    public boolean isWellFormed(Block block) {
        return question.isWellFormed(block);
    }

    @Override
    public Judgement evaluate(Block block) {
        return question.isAcceptable(block, wallMillis()) ? Judgement.ACCEPTED : Judgement.REJECTED;
    }

    @Override
    public Bytes sign(Signed message) {
        return signatures.sign(message, question.epoch());
    }

    @Override
    public boolean persist(VoterState state) {
        if (!network.isTimely() && random.nextInt(FULL_DISK) == 0) {
            return false;
        }
        disk = state;
        return true;
    }

    @Override
    public void broadcast(Signed message) {
        behaviour.broadcast(message);
    }

    @Override
    public void scheduleTimeout(long delayNanos, Step step, int round) {
        after(delayNanos, agreement -> agreement.onTimeout(step, round));
    }

    @Override
    public void scheduleRetry(long delayNanos) {
        after(delayNanos, Agreement::retry);
    }

    /** Schedules an action that a crash cancels. */
    private void after(long delayNanos, Consumer<Agreement> action) {
        Running waiting = running;
        time.after(delayNanos, () -> {
            if (waiting != null && waiting == running) {
                action.accept(waiting.agreement);
            }
        });
    }

    @Override
    public void onDecision(Decision decision) {
        behaviour.onDecision(decision);
    }
}
