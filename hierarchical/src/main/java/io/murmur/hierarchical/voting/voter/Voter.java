package io.murmur.hierarchical.voting.voter;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.Decision;
import io.murmur.hierarchical.voting.agreement.Judgement;
import io.murmur.hierarchical.voting.agreement.Signed;
import io.murmur.hierarchical.voting.agreement.Step;
import io.murmur.hierarchical.voting.agreement.VoterState;
import io.murmur.hierarchical.voting.chain.Chain;
import io.murmur.hierarchical.voting.chain.ChainPublisher;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionSettings;
import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.hierarchical.voting.chain.NextEpoch;
import io.murmur.hierarchical.voting.chain.OpenQuestion;
import io.murmur.hierarchical.voting.chain.Questions;
import io.murmur.hierarchical.voting.chain.VoteOutcome;
import io.murmur.hierarchical.voting.chain.VoterDirectory;
import io.murmur.hierarchical.voting.epoch.OwnSignature;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.hierarchical.voting.proof.DecisionCodec;
import io.murmur.hierarchical.voting.proof.DecisionCodec.Content;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.hierarchical.voting.proof.MissingBallots;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What a voter does: it answers questions, counts the ballots of the others, and agrees with them on one block of results after
 * another. While it waits it asks the others for what was lost on the way.
 */
public final class Voter implements OpenBlock.Surroundings {
    /** The ballots of an answer: what fits a datagram. */
    private static final int BALLOTS_OF_ANSWER = 9;

    /** The open questions for whose ballots a voter asks at a time. */
    private static final int LOOKS = 4;

    private final AgentContext local;
    private final DecisionSettings settings;
    private final OwnSignature own;
    private final VoterSignatures signatures;
    private final BallotBox box;
    private final DecisionStore store;
    private final Chain chain;
    private final Questions questions;
    private final int self;
    private final boolean hasVote;
    private final Predicate<Evidence> accusing;
    private final Consumer<Certificate> onDecided;
    private final Memory memory;
    private final Hash identity;
    private final VoterDirectory directory;
    private final Outbox outbox;
    private final RecentVoters recent;
    private final VoterBlocks blocks;
    private boolean isSilent;
    private boolean isOver;
    private boolean isStirred = true;
    private boolean isTicking;
    private long lookedNanos;
    private long resentNanos;

    /**
     * The part of a voter in an epoch.
     *
     * @param self its number among the voters
     * @param memory what it takes from one epoch to the next
     * @param accusing takes evidence, and returns whether it says something new
     * @param onDecided takes each certificate that it makes with the others, and closes its questions
     */
    public Voter(
            AgentContext local,
            DecisionSettings settings,
            OwnSignature own,
            SignatureCheck signatures,
            DecisionStore store,
            Chain chain,
            Questions questions,
            int self,
            Memory memory,
            Predicate<Evidence> accusing,
            Consumer<Certificate> onDecided) {
        this.local = local;
        this.settings = settings;
        this.own = own;
        this.signatures = new VoterSignatures(local, signatures, chain.epoch());
        this.box = new BallotBox(
                local,
                own,
                this.signatures,
                chain.epoch(),
                questions,
                self,
                memory.answers(),
                ballot -> send(new Content.OfBallot(ballot)),
                this::accuse);
        this.store = store;
        this.chain = chain;
        this.questions = questions;
        this.self = self;
        this.hasVote = chain.voters().weight(self) > 0;
        this.accusing = accusing;
        this.onDecided = onDecided;
        this.memory = memory;
        this.identity = VoterDirectory.identity(own.publicKey(), hasher());
        this.directory = new VoterDirectory(local, chain.epoch());
        this.outbox = new Outbox(local);
        this.recent = new RecentVoters(self);
        this.blocks = new VoterBlocks(local, state -> new OpenBlock(chain, questions, self, state, settings, this));
    }

    /** What a voter takes from one epoch to the next. */
    public record Memory(OwnBallots answers, ChainPublisher notices, NextEpoch successors) {}

    /** Goes on with what was kept before a restart. If it cannot be read, the voter may have signed anything, and is silent. */
    public void recall(Map<String, Bytes> kept) {
        Bytes bytes = kept.get(OpenBlock.STATE);
        VoterState state = bytes == null ? null : VoterStateCodec.read(bytes, hasher());
        isSilent = bytes != null && state == null;
        if (state != null && state.height() == chain.height()) {
            OpenBlock _ = blocks.begin(state);
        }
    }

    public int self() {
        return self;
    }

    /** Returns whether this voter's vote counts. */
    public boolean hasVote() {
        return hasVote;
    }

    /** Begins in a new epoch, in which ballots of the one before do not count. This agent answers as it did. */
    public void answerAgain() {
        box.answerAgain();
    }

    /** Ends this part, since another epoch has begun. */
    public void end() {
        isOver = true;
        blocks.end();
    }

    /** Returns how many ballots came so far. */
    public long ballots() {
        return box.taken();
    }

    // --- questions and ballots -------------------------------------------------------------------------------------

    /** Takes a new question. This voter may have answered it before a restart. */
    public void asked(OpenQuestion question) {
        box.asked(question);
    }

    /** Takes the news that questions have changed. */
    public void reconsider() {
        isStirred = true;
        OpenBlock open = blocks.open();
        if (open != null) {
            open.agreement().reconsider();
        }
    }

    public VoteOutcome vote(Hash question, int choice) {
        VoteOutcome outcome = isSilent ? VoteOutcome.NOT_A_VOTER : box.vote(question, choice);
        reconsider();
        return outcome;
    }

    // --- messages --------------------------------------------------------------------------------------------------

    public void receive(Content content, long sender, Reply reply) {
        int voter = directory.found(sender, reply.to());
        if (voter >= 0) {
            recent.heard(voter);
        }
        if (content.epoch() != chain.epoch().number()) {
            return;
        }
        switch (content) {
            case Content.OfBallot(var ballot) -> {
                if (box.take(ballot, sender)) {
                    reconsider();
                }
            }
            case Content.OfAgreement(var _, var signed) -> take(signed, sender);
            case Content.OfMissing(var _, var missing) -> {
                OpenBlock block = blocks.at(missing.height());
                if (block != null) {
                    block.answer(missing).forEach(signed -> say(reply, agreed(signed)));
                }
            }
            case Content.OfMissingBallots(var missing) -> {
                OpenQuestion question = questions.get(missing.question());
                if (question != null) {
                    question.missing(missing.voters()).stream()
                            .limit(BALLOTS_OF_ANSWER)
                            .forEach(ballot -> say(reply, new Content.OfBallot(ballot)));
                }
            }
        }
    }

    private Content agreed(Signed signed) {
        return new Content.OfAgreement(chain.epoch().number(), signed);
    }

    private static void say(Reply reply, Content content) {
        reply.say(new Message.Extension(DecisionCodec.write(content)));
    }

    private void take(Signed signed, long sender) {
        if (isSilent || isOver || signed.height() != chain.height()) {
            return; // who is behind learns the certificate as an entry
        }
        if (blocks.isOver(signed.round())) {
            return;
        }
        OpenBlock open = blocks.open();
        boolean isKnown = open != null && open.agreement().knows(signed);
        if (!isKnown
                && signatures.isBy(
                        signed.voter(), signed.subject(chain.epoch().hash(), hasher()), signed.signature(), sender)) {
            OpenBlock block = open == null ? blocks.begin(chain.height()) : open;
            Signed other = block.agreement().contradicted(signed);
            if (other != null) {
                accuse(agreed(other), agreed(signed));
            }
            block.agreement().receive(signed);
            isStirred = true;
        }
    }

    /** Takes two messages of one voter that contradict each other, and tells the swarm. */
    private void accuse(Content one, Content other) {
        Evidence evidence = Evidence.of(one, other);
        if (evidence != null && accusing.test(evidence)) {
            int voters = chain.voters().size();
            memory.notices().evidence(evidence, (self - evidence.voter() - 1 + voters) % voters);
        }
    }

    // --- blocks ----------------------------------------------------------------------------------------------------

    /**
     * Does what an input left to do: it goes on to the next block as long as there are results, and sends what is to be told.
     */
    public void settle() {
        directory.announce(identity);
        if (!isStirred) {
            return;
        }
        isStirred = false;
        if (hasVote && !isSilent) {
            box.repeat();
        }
        while (isDecided()) {
            // a single voter decides at once
        }
        OpenBlock open = blocks.open();
        if (open != null && open.agreement().isQuiet() && !hasResults()) {
            blocks.rest();
        }
        if (!isTicking && isBusy()) {
            isTicking = true;
            long delay = blocks.open() == null ? untilNextEnd() : settings.askNanos();
            local.schedule(delay, timer());
        }
        outbox.flush(directory);
    }

    private boolean isDecided() {
        if (isOver) {
            return false;
        }
        if (blocks.open() == null && !isSilent && hasResults()) {
            OpenBlock _ = blocks.begin(chain.height());
            isStirred = true;
        }
        OpenBlock block = blocks.open();
        Decision decision = block == null ? null : block.agreement().decision();
        if (block == null || decision == null) {
            return false;
        }
        Certificate certificate = Certificate.of(decision);
        local.observe(new DecisionEvent.Agreed(block.height(), certificate.round(), blocks.openForNanos()));
        int voters = chain.voters().size();
        int proposer = block.agreement().proposer(certificate.round());
        onDecided.accept(certificate);
        memory.notices().certificate(certificate, (self - proposer + voters) % voters);
        return true;
    }

    private boolean hasResults() {
        return isUrgent(nowMillis())
                || OpenBlock.ripe(questions, chain, nowMillis(), _ -> true)
                        .findAny()
                        .isPresent();
    }

    /** Takes the news that a block is decided. The voters go on with the next one. */
    public void closed() {
        recent.decided();
        blocks.decided(chain.height());
        isStirred = true;
    }

    /** Abandons the agreement in progress, since the blocks before it were rolled back. */
    public void discardBlocks() {
        blocks.decided(Long.MAX_VALUE);
    }

    /** Takes the address that an agent tells, which may be no voter. */
    public void isAt(long agent, Bytes address) {
        directory.told(agent, address);
    }

    // --- time ------------------------------------------------------------------------------------------------------

    /** Returns whether there is anything to do. If not, the voter sets no timer. */
    public boolean isBusy() {
        return !isOver && (blocks.open() != null || !questions.all().isEmpty());
    }

    /** Returns the time until a question ends, or until it is time to look for lost ballots. */
    private long untilNextEnd() {
        long nowMillis = nowMillis();
        long endMillis = questions.all().stream()
                .mapToLong(OpenQuestion::endMillis)
                .filter(end -> end > nowMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.clamp(endMillis - nowMillis, 1, settings.lookNanos() / 1_000_000) * 1_000_000;
    }

    private long timer() {
        return Timer.token(TimerKinds.DECISIONS, 1L + chain.epoch().number());
    }

    public void fire(long token) {
        if (Timer.kind(token) == TimerKinds.DECISIONS) {
            if (token == timer()) { // else it is that of an epoch before
                isStirred = true;
                isTicking = false;
                tick();
            }
            return;
        }
        isStirred = true;
        AgreementTimer timer = AgreementTimer.of(token);
        Step step = timer.step();
        OpenBlock open = blocks.open();
        if (open == null || !timer.isAt(open.height())) {
            return;
        }
        if (step == null) {
            open.agreement().retry();
        } else {
            open.agreement().expire(step, timer.round());
        }
    }

    @Override
    public void schedule(long delayNanos, Step step, int round) {
        blocks.reached(round, chain.height());
        local.schedule(delayNanos, new AgreementTimer(chain.height(), round, step).token());
    }

    @Override
    public void scheduleRetry(long delayNanos) {
        local.schedule(delayNanos, new AgreementTimer(chain.height(), 0, null).token());
    }

    private void tick() {
        OpenBlock open = blocks.open();
        if (open != null) {
            ask(new Content.OfMissing(chain.epoch().number(), open.ask()));
        }
        if (open != null && local.nowNanos() - resentNanos >= settings.lookNanos() && !hasResults()) {
            // voters that missed these votes have no reason to take part, and without them the round never ends
            resentNanos = local.nowNanos();
            open.agreement().resend();
        }
        if (open != null || local.nowNanos() - lookedNanos >= settings.lookNanos()) {
            lookedNanos = local.nowNanos();
            for (OpenQuestion question : questions.next(LOOKS)) {
                ask(new Content.OfMissingBallots(
                        new MissingBallots(chain.epoch().number(), question.id(), question.voters())));
            }
        }
    }

    // --- what an agreement needs -----------------------------------------------------------------------------------

    @Override
    public long nowMillis() {
        return local.nowMillis();
    }

    @Override
    public long clockMillis() {
        return settings.clockMillis();
    }

    @Override
    public boolean isUrgent(long millis) {
        return memory.successors().isUrgent(millis);
    }

    @Override
    public NextEpoch.Plan plan(long millis) {
        return memory.successors().plan(self, recent.all(), millis);
    }

    @Override
    public Judgement judge(Block block) {
        return memory.successors().judge(block);
    }

    @Override
    public Hasher hasher() {
        return local.tools().hasher();
    }

    @Override
    public int randomIndex(int size) {
        return Math.max(0, local.random().nextInt(2 * size) - size);
    }

    @Override
    public Bytes sign(Hash subject) {
        return own.sign(subject);
    }

    @Override
    public boolean keep(Map<String, Bytes> changes) {
        return store.keep(changes);
    }

    @Override
    public void send(Content content) {
        for (int voter = 0; voter < directory.size(); voter++) {
            if (voter != self) {
                outbox.add(voter, content);
            }
        }
    }

    /** Sends a question to one of the other voters. */
    private void ask(Content content) {
        int others = directory.size() - 1;
        if (others > 0) {
            outbox.add((self + 1 + local.random().nextInt(others)) % (others + 1), content);
        }
    }
}
