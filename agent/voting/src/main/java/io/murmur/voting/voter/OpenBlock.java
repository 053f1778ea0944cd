package io.murmur.voting.voter;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Agreement;
import io.murmur.voting.agreement.AgreementHost;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Judgement;
import io.murmur.voting.agreement.Missing;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.Retransmission;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.VoterState;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.NextEpoch;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.proof.DecisionCodec.Content;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hosts the agreement for one height: builds this voter's proposals, and evaluates those of others. */
public final class OpenBlock implements AgreementHost {
    public static final String STATE = "state";

    /**
     * From this round on a new block has one result, so that one which others cannot evaluate does not block the rest.
     */
    private static final int SINGLE_RESULT_ROUND = 3;

    /** The number of results per block for which voters' questions have priority. */
    private static final int RESULTS_OF_VOTERS = 4;

    private final Chain chain;
    private final Questions questions;
    private final Context context;
    private final Agreement agreement;
    private final Retransmission retransmission;

    /** The services that the agreement needs from the agent. */
    interface Context {
        /** Returns the agent's wall-clock time. */
        long wallMillis();

        long clockSkewMillis();

        /** Returns whether a block is needed even without results. */
        boolean isUrgent(long millis);

        /** Returns the report and the next epoch for a new block. */
        NextEpoch.Plan plan(long millis);

        /** Evaluates the report and the next epoch of a proposed block. */
        Judgement evaluate(Block block);

        Hasher hasher();

        /** Returns an index below {@code size}: 0 half of the time, and otherwise a uniformly random one. */
        int randomIndex(int size);

        Bytes sign(Hash subject);

        boolean persist(Map<String, Bytes> changes);

        /** Sends a message to all other voters. */
        void broadcast(Content content);

        void scheduleTimeout(long delayNanos, Step step, int round);

        void scheduleRetry(long delayNanos);
    }

    /** {@code state} is the state last persisted at this height. */
    OpenBlock(
            Chain chain, Questions questions, int self, VoterState state, DecisionSettings settings, Context context) {
        this.chain = chain;
        this.questions = questions;
        this.context = context;
        this.agreement = new Agreement(chain.voters(), self, chain.epoch().seed(), state, settings.agreement(), this);
        this.retransmission = new Retransmission(agreement, self);
    }

    long height() {
        return agreement.state().height();
    }

    Agreement agreement() {
        return agreement;
    }

    /** Returns the next retransmission request. */
    Missing nextRequest() {
        return retransmission.nextRequest();
    }

    List<Signed> respond(Missing missing) {
        return retransmission.respond(missing);
    }

    /** Returns the results of the ripe questions of some authors, oldest first. */
    static Stream<QuestionResult> ripe(Questions questions, Chain chain, long nowMillis, LongPredicate authors) {
        return questions.all().stream()
                .filter(question -> authors.test(question.asked().author()) && questions.isUndecided(question))
                .map(question -> question.result(chain.voters(), nowMillis))
                .filter(Objects::nonNull);
    }

    /** Selects the results for a block of this round. */
    private List<QuestionResult> select(int round) {
        long nowMillis = context.wallMillis(); // not the block's time, which may be ahead of all clocks
        Stream<QuestionResult> results = Stream.concat(
                        ripe(questions, chain, nowMillis, chain::isVoter).limit(RESULTS_OF_VOTERS),
                        ripe(questions, chain, nowMillis, _ -> true))
                .distinct();
        if (round < SINGLE_RESULT_ROUND) {
            return results.limit(Block.RESULTS_MAX).toList();
        }
        List<QuestionResult> all = results.toList();
        return all.isEmpty() ? all : List.of(all.get(context.randomIndex(all.size())));
    }

    @Override
    public @Nullable Block propose() {
        long millis = Math.max(context.wallMillis(), chain.millis());
        List<QuestionResult> results = select(agreement.state().round());
        if (results.isEmpty() && !context.isUrgent(millis)) {
            return null;
        }
        NextEpoch.Plan plan = context.plan(millis);
        return Block.of(
                chain.epoch().number(),
                chain.height(),
                chain.previous(),
                millis,
                results,
                plan.report(),
                plan.hash(),
                context.hasher());
    }

    @Override
    public boolean isWellFormed(Block block) {
        return chain.isNext(block);
    }

    @Override
    public Judgement evaluate(Block block) {
        long latestMillis = context.wallMillis() + context.clockSkewMillis();
        // after a block from fast clocks, the chain's time stands still until the clocks catch up
        if (block.millis() < context.wallMillis() - context.clockSkewMillis()
                || block.millis() > Math.max(latestMillis, chain.millis())) {
            return Judgement.REJECTED;
        }
        if (block.report().proposer() != agreement.proposer(agreement.state().round())) {
            return Judgement.REJECTED;
        }
        Judgement judgement = context.evaluate(block);
        for (QuestionResult result : block.results()) {
            Judgement one = evaluate(result, Math.min(block.millis(), latestMillis));
            judgement = judgement.and(one);
        }
        return judgement;
    }

    private Judgement evaluate(QuestionResult result, long millis) {
        OpenQuestion question = questions.get(result.question());
        if (question == null || !questions.isUndecided(question)) {
            return chain.isClosed(result.question()) ? Judgement.REJECTED : Judgement.PENDING;
        }
        if (result.outcome() == QuestionOutcome.CANCELLED) {
            return question.isCancelled() ? Judgement.ACCEPTED : Judgement.PENDING;
        }
        boolean isEarly = result.outcome() == QuestionOutcome.NO_QUORUM && millis < question.endMillis();
        // A proposer could otherwise defeat a choice by omitting its ballots.
        boolean hasQuorumHere = result.outcome() == QuestionOutcome.NO_QUORUM
                && question.count(chain.voters()).outcome() == QuestionOutcome.DECIDED;
        // the next proposer must learn of the equivocation, or it counts that voter's ballot again
        question.against(result).forEach(ballot -> context.broadcast(new Content.OfBallot(ballot)));
        return isEarly || hasQuorumHere ? Judgement.REJECTED : question.evaluate(result, chain.voters());
    }

    @Override
    public Bytes sign(Signed message) {
        return context.sign(message.subject(chain.epoch().hash(), context.hasher()));
    }

    @Override
    public boolean persist(VoterState state) {
        return context.persist(Collections.singletonMap(STATE, VoterStateCodec.write(state)));
    }

    @Override
    public void broadcast(Signed message) {
        context.broadcast(new Content.OfAgreement(chain.epoch().number(), message));
    }

    @Override
    public void scheduleTimeout(long delayNanos, Step step, int round) {
        context.scheduleTimeout(delayNanos, step, round);
    }

    @Override
    public void scheduleRetry(long delayNanos) {
        context.scheduleRetry(delayNanos);
    }

    @Override
    public void onDecision(Decision decision) {
        // the voter polls for the decision after each input
    }
}
