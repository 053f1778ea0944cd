package io.murmur.hierarchical.voting.voter;

import io.murmur.hierarchical.voting.agreement.Agreement;
import io.murmur.hierarchical.voting.agreement.AgreementHost;
import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Exchange;
import io.murmur.hierarchical.voting.agreement.Judgement;
import io.murmur.hierarchical.voting.agreement.Missing;
import io.murmur.hierarchical.voting.agreement.QuestionOutcome;
import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.agreement.Step;
import io.murmur.hierarchical.voting.agreement.VoterState;
import io.murmur.hierarchical.voting.chain.Chain;
import io.murmur.hierarchical.voting.chain.DecisionSettings;
import io.murmur.hierarchical.voting.chain.NextEpoch;
import io.murmur.hierarchical.voting.chain.OpenQuestion;
import io.murmur.hierarchical.voting.chain.Questions;
import io.murmur.hierarchical.voting.proof.DecisionCodec.Content;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The block that the voters agree on now, as one of them sees it. */
public final class OpenBlock implements AgreementHost {
    public static final String STATE = "state";

    /** From this round on a new block has one result: a result that other voters cannot judge must not block the rest. */
    private static final int SINGLE_RESULT_ROUND = 3;

    /** The results of a block that voters' questions get first. */
    private static final int RESULTS_OF_VOTERS = 4;

    private final Chain chain;
    private final Questions questions;
    private final Surroundings around;
    private final Agreement agreement;
    private final Exchange exchange;

    /** What the agreement needs of the agent. */
    interface Surroundings {
        /** Returns the time of the agent's wall clock. */
        long nowMillis();

        long clockMillis();

        /** Returns whether a block is worth while without results. */
        boolean isUrgent(long millis);

        /** Returns what a new block should say about voters. */
        NextEpoch.Plan plan(long millis);

        /** Judges what a proposed block says about voters. */
        Judgement judge(Block block);

        Hasher hasher();

        /** Returns an index below a size: the first one half of the time, else any. */
        int randomIndex(int size);

        Bytes sign(Hash subject);

        boolean keep(Map<String, Bytes> changes);

        /** Sends a message to all other voters. */
        void send(Content content);

        void schedule(long delayNanos, Step step, int round);

        void scheduleRetry(long delayNanos);
    }

    /**
     * Begins to agree.
     *
     * @param self the agent's number among the voters
     * @param state what it last kept at this height
     */
    OpenBlock(
            Chain chain,
            Questions questions,
            int self,
            VoterState state,
            DecisionSettings settings,
            Surroundings around) {
        this.chain = chain;
        this.questions = questions;
        this.around = around;
        this.agreement = new Agreement(chain.voters(), self, chain.epoch().seed(), state, settings.agreement(), this);
        this.exchange = new Exchange(agreement, self);
    }

    long height() {
        return agreement.state().height();
    }

    Agreement agreement() {
        return agreement;
    }

    /** Returns the next question for lost messages. */
    Missing ask() {
        return exchange.ask();
    }

    List<Signed> answer(Missing missing) {
        return exchange.answer(missing);
    }

    /** Returns the results that there are already for questions of some authors, in the order in which they were asked. */
    static Stream<QuestionResult> ripe(Questions questions, Chain chain, long nowMillis, LongPredicate authors) {
        return questions.all().stream()
                .filter(question -> authors.test(question.asked().author()) && questions.isUndecided(question))
                .map(question -> question.result(chain.voters(), nowMillis))
                .filter(Objects::nonNull);
    }

    /** Selects the results for a block of this round. */
    private List<QuestionResult> select(int round) {
        long nowMillis = around.nowMillis(); // not the block's time, which may be ahead of all clocks
        Stream<QuestionResult> results = Stream.concat(
                        ripe(questions, chain, nowMillis, chain::isVoter).limit(RESULTS_OF_VOTERS),
                        ripe(questions, chain, nowMillis, _ -> true))
                .distinct();
        if (round < SINGLE_RESULT_ROUND) {
            return results.limit(Block.RESULTS_MAX).toList();
        }
        List<QuestionResult> all = results.toList();
        return all.isEmpty() ? all : List.of(all.get(around.randomIndex(all.size())));
    }

    @Override
    public @Nullable Block propose() {
        long millis = Math.max(around.nowMillis(), chain.millis());
        List<QuestionResult> results = select(agreement.state().round());
        if (results.isEmpty() && !around.isUrgent(millis)) {
            return null;
        }
        NextEpoch.Plan plan = around.plan(millis);
        return Block.of(
                chain.epoch().number(),
                chain.height(),
                chain.previous(),
                millis,
                results,
                plan.report(),
                plan.hash(),
                around.hasher());
    }

    @Override
    public boolean isSound(Block block) {
        return chain.isNext(block);
    }

    @Override
    public Judgement judge(Block block) {
        long latestMillis = around.nowMillis() + around.clockMillis();
        // after a block from wrong clocks, the chain's time stands still until the clocks reach it
        if (block.millis() < around.nowMillis() - around.clockMillis()
                || block.millis() > Math.max(latestMillis, chain.millis())) {
            return Judgement.REFUSED;
        }
        if (block.report().proposer() != agreement.proposer(agreement.state().round())) {
            return Judgement.REFUSED;
        }
        Judgement judgement = around.judge(block);
        for (QuestionResult result : block.results()) {
            Judgement one = judge(result, Math.min(block.millis(), latestMillis));
            judgement = judgement.and(one);
        }
        return judgement;
    }

    private Judgement judge(QuestionResult result, long millis) {
        OpenQuestion question = questions.get(result.question());
        if (question == null || !questions.isUndecided(question)) {
            return chain.isClosed(result.question()) ? Judgement.REFUSED : Judgement.UNDECIDED;
        }
        if (result.outcome() == QuestionOutcome.CANCELLED) {
            return question.isCancelled() ? Judgement.ACCEPTED : Judgement.UNDECIDED;
        }
        boolean isEarly = result.outcome() == QuestionOutcome.NO_QUORUM && millis < question.endMillis();
        boolean hasQuorumHere = result.outcome() == QuestionOutcome.NO_QUORUM
                && question.count(chain.voters()).outcome() == QuestionOutcome.DECIDED;
        // the next proposer must learn that a voter signed two answers, or it counts one of them again
        question.against(result).forEach(ballot -> around.send(new Content.OfBallot(ballot)));
        return isEarly || hasQuorumHere ? Judgement.REFUSED : question.judge(result, chain.voters());
    }

    @Override
    public Bytes sign(Signed message) {
        return around.sign(message.subject(chain.epoch().hash(), around.hasher()));
    }

    @Override
    public boolean keep(VoterState state) {
        return around.keep(Collections.singletonMap(STATE, VoterStateCodec.write(state)));
    }

    @Override
    public void send(Signed message) {
        around.send(new Content.OfAgreement(chain.epoch().number(), message));
    }

    @Override
    public void schedule(long delayNanos, Step step, int round) {
        around.schedule(delayNanos, step, round);
    }

    @Override
    public void scheduleRetry(long delayNanos) {
        around.scheduleRetry(delayNanos);
    }

    @Override
    public void decided(Decision decision) {
        // the agent looks for it after each input
    }
}
