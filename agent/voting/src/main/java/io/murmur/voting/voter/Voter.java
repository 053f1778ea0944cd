package io.murmur.voting.voter;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.Decision;
import io.murmur.voting.agreement.Judgement;
import io.murmur.voting.agreement.Signed;
import io.murmur.voting.agreement.Step;
import io.murmur.voting.agreement.VoterState;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.ChainPublisher;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.NextEpoch;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.DecisionCodec;
import io.murmur.voting.proof.DecisionCodec.Content;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.proof.MissingBallots;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An agent's role as a voter for one epoch. It casts and collects ballots in a {@link BallotBox}, runs an agreement for
 * each height, and requests lost messages from other voters.
 */
public final class Voter implements OpenBlock.Context {
    /** The maximum number of ballots in a response, chosen to fit a datagram. */
    private static final int RESPONSE_BALLOTS_MAX = 9;

    /** The number of open questions whose missing ballots are requested per tick. */
    private static final int POLLED_QUESTIONS_MAX = 4;

    private static final int NO_SIGNER = -1;

    private final AgentContext local;
    private final DecisionSettings settings;
    private final IdentitySigner own;
    private final VoterSignatures signatures;
    private final BallotBox box;
    private final RecordStore store;
    private final Chain chain;
    private final Questions questions;
    private final int self;
    private final boolean hasVote;
    private final Predicate<Evidence> onEvidence;
    private final Consumer<Certificate> onDecided;
    private final Shared shared;
    private final Hash identity;
    private final VoterDirectory directory;
    private final Outbox outbox;
    private final RecentVoters recent;
    private final VoterBlocks blocks;
    private boolean isSilent;
    private boolean isStopped;
    private boolean isDirty = true;
    private boolean isTicking;
    private long polledNanos;
    private long resentNanos;

    /**
     * Creates the voter for the chain's current epoch.
     *
     * @param self its index in the voter set
     * @param onEvidence receives evidence, and returns whether it is new
     * @param onDecided commits each block that this voter decides
     */
    public Voter(
            AgentContext local,
            DecisionSettings settings,
            IdentitySigner own,
            SignatureCheck signatures,
            RecordStore store,
            Chain chain,
            Questions questions,
            int self,
            Shared shared,
            Predicate<Evidence> onEvidence,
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
                shared.ownBallots(),
                ballot -> broadcast(new Content.OfBallot(ballot)),
                this::onEquivocation);
        this.store = store;
        this.chain = chain;
        this.questions = questions;
        this.self = self;
        this.hasVote = chain.voters().weight(self) > 0;
        this.onEvidence = onEvidence;
        this.onDecided = onDecided;
        this.shared = shared;
        this.identity = VoterDirectory.identity(own.publicKey(), hasher());
        this.directory = new VoterDirectory(local, chain.epoch());
        this.outbox = new Outbox(local);
        this.recent = new RecentVoters(self);
        this.blocks = new VoterBlocks(local, state -> new OpenBlock(chain, questions, self, state, settings, this));
    }

    /** The collaborators that outlive an epoch. */
    public record Shared(OwnBallots ownBallots, ChainPublisher publisher, NextEpoch nextEpoch) {}

    /** Resumes the persisted agreement. A voter with unreadable state may have signed anything, so it stays silent. */
    public void restore(Map<String, Bytes> records) {
        Bytes bytes = records.get(OpenBlock.STATE);
        VoterState state = bytes == null ? null : VoterStateCodec.read(bytes, hasher());
        isSilent = bytes != null && state == null;
        if (state != null && state.height() == chain.height()) {
            OpenBlock _ = blocks.start(state);
        }
    }

    public int self() {
        return self;
    }

    /** Returns whether this voter has a weight. */
    public boolean hasVote() {
        return hasVote;
    }

    /** Casts this agent's earlier choices again, since ballots of the previous epoch no longer count. */
    public void recastBallots() {
        box.recastBallots();
    }

    /** Stops this voter at the end of its epoch. */
    public void stop() {
        isStopped = true;
        blocks.stop();
    }

    /** Returns the number of ballots accepted from other agents. */
    public long ballots() {
        return box.received();
    }

    // --- questions and ballots -------------------------------------------------------------------------------------

    /** Handles a new question, which this voter may have answered before a restart. */
    public void onQuestion(OpenQuestion question) {
        box.onQuestion(question);
    }

    /** Evaluates pending proposals again after questions or ballots have changed. */
    public void reevaluate() {
        isDirty = true;
        OpenBlock open = blocks.open();
        if (open != null) {
            open.agreement().reevaluate();
        }
    }

    public VoteOutcome vote(Hash question, int choice) {
        VoteOutcome outcome = isSilent ? VoteOutcome.NOT_A_VOTER : box.vote(question, choice);
        reevaluate();
        return outcome;
    }

    // --- messages --------------------------------------------------------------------------------------------------

    /** Counts only an authenticated sender as heard, or any member could keep up the presence of an absent voter. */
    public void receive(Content content, long sender, Reply reply) {
        int signer = content.epoch() == chain.epoch().number() ? handle(content, sender, reply) : NO_SIGNER;
        int voter = directory.authenticate(sender, reply.to(), signer);
        if (voter >= 0) {
            recent.heard(voter);
        }
    }

    /** Returns the voter whose new and valid signature the message carries, or {@link #NO_SIGNER}. */
    private int handle(Content content, long sender, Reply reply) {
        switch (content) {
            case Content.OfBallot(var ballot) -> {
                if (box.onBallot(ballot, sender)) {
                    reevaluate();
                    return ballot.voter();
                }
            }
            case Content.OfAgreement(var _, var signed) -> {
                return onConsensusMessage(signed, sender) ? signed.voter() : NO_SIGNER;
            }
            case Content.OfMissing(var _, var missing) -> {
                OpenBlock block = blocks.at(missing.height());
                if (block != null) {
                    block.respond(missing).forEach(signed -> respond(reply, wrap(signed)));
                }
            }
            case Content.OfMissingBallots(var missing) -> {
                OpenQuestion question = questions.get(missing.question());
                if (question != null) {
                    question.missing(missing.voters()).stream()
                            .limit(RESPONSE_BALLOTS_MAX)
                            .forEach(ballot -> respond(reply, new Content.OfBallot(ballot)));
                }
            }
        }
        return NO_SIGNER;
    }

    private Content wrap(Signed signed) {
        return new Content.OfAgreement(chain.epoch().number(), signed);
    }

    private static void respond(Reply reply, Content content) {
        reply.add(new Message.Extension(DecisionCodec.write(content)));
    }

    /** Returns whether the message is new and validly signed. */
    private boolean onConsensusMessage(Signed signed, long sender) {
        if (isSilent || isStopped || signed.height() != chain.height()) {
            return false; // a voter that is behind receives the certificate as an entry
        }
        if (blocks.isOver(signed.round())) {
            return false;
        }
        OpenBlock open = blocks.open();
        boolean isKnown = open != null && open.agreement().knows(signed);
        if (!isKnown
                && signatures.verify(
                        signed.voter(), signed.subject(chain.epoch().hash(), hasher()), signed.signature(), sender)) {
            OpenBlock block = open == null ? blocks.start(chain.height()) : open;
            Signed other = block.agreement().conflicting(signed);
            if (other != null) {
                onEquivocation(wrap(other), wrap(signed));
            }
            block.agreement().receive(signed);
            isDirty = true;
            return true;
        }
        return false;
    }

    /** Publishes evidence from two conflicting messages of one voter. */
    private void onEquivocation(Content one, Content other) {
        Evidence evidence = Evidence.of(one, other);
        if (evidence != null && onEvidence.test(evidence)) {
            int voters = chain.voters().size();
            shared.publisher().evidence(evidence, (self - evidence.voter() - 1 + voters) % voters);
        }
    }

    // --- blocks ----------------------------------------------------------------------------------------------------

    /** Runs the work that the last input deferred: starts agreements while questions are ripe, and sends the outbox. */
    public void afterInput() {
        directory.announce(identity);
        if (!isDirty) {
            return;
        }
        isDirty = false;
        if (hasVote && !isSilent) {
            box.recast();
        }
        while (tryDecide()) {
            // a sole voter decides immediately
        }
        OpenBlock open = blocks.open();
        if (open != null && open.agreement().isIdle() && !hasResults()) {
            blocks.suspend();
        }
        if (!isTicking && isBusy()) {
            isTicking = true;
            long delay = blocks.open() == null ? untilNextEnd() : settings.retransmitNanos();
            local.schedule(delay, timer());
        }
        outbox.flush(directory);
    }

    private boolean tryDecide() {
        if (isStopped) {
            return false;
        }
        if (blocks.open() == null && !isSilent && hasResults()) {
            OpenBlock _ = blocks.start(chain.height());
            isDirty = true;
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
        shared.publisher().certificate(certificate, (self - proposer + voters) % voters);
        return true;
    }

    private boolean hasResults() {
        return isUrgent(wallMillis())
                || OpenBlock.ripe(questions, chain, wallMillis(), _ -> true)
                        .findAny()
                        .isPresent();
    }

    /** Handles a committed block by moving to the next height. */
    public void onCommit() {
        recent.decided();
        blocks.decided(chain.height());
        isDirty = true;
    }

    /** Abandons the agreement in progress, since the blocks before it were rolled back. */
    public void discardBlocks() {
        blocks.decided(Long.MAX_VALUE);
    }

    /** Handles an address entry, whose writer may not be a voter. */
    public void onAddressEntry(long agent, Bytes address) {
        directory.onAddressEntry(agent, address);
    }

    // --- time ------------------------------------------------------------------------------------------------------

    /** Returns whether an agreement or a question is open. If not, the voter sets no timer. */
    public boolean isBusy() {
        return !isStopped && (blocks.open() != null || !questions.all().isEmpty());
    }

    /** Returns the nanoseconds until the next deadline of a question, or the next poll for missing ballots. */
    private long untilNextEnd() {
        long nowMillis = wallMillis();
        long endMillis = questions.all().stream()
                .mapToLong(OpenQuestion::endMillis)
                .filter(end -> end > nowMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.clamp(endMillis - nowMillis, 1, settings.ballotPollNanos() / 1_000_000) * 1_000_000;
    }

    private long timer() {
        return Timer.token(TimerKinds.DECISIONS, 1L + chain.epoch().number());
    }

    public void fire(long token) {
        if (Timer.kind(token) == TimerKinds.DECISIONS) {
            if (token == timer()) { // otherwise it belongs to an earlier epoch
                isDirty = true;
                isTicking = false;
                tick();
            }
            return;
        }
        isDirty = true;
        AgreementTimer timer = AgreementTimer.of(token);
        Step step = timer.step();
        OpenBlock open = blocks.open();
        if (open == null || !timer.isAt(open.height())) {
            return;
        }
        if (step == null) {
            open.agreement().retry();
        } else {
            open.agreement().onTimeout(step, timer.round());
        }
    }

    @Override
    public void scheduleTimeout(long delayNanos, Step step, int round) {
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
            request(new Content.OfMissing(chain.epoch().number(), open.nextRequest()));
        }
        if (open != null && local.nowNanos() - resentNanos >= settings.ballotPollNanos() && !hasResults()) {
            // voters that missed these votes have no reason to join, and without them the round never ends
            resentNanos = local.nowNanos();
            open.agreement().resend();
        }
        if (open != null || local.nowNanos() - polledNanos >= settings.ballotPollNanos()) {
            polledNanos = local.nowNanos();
            for (OpenQuestion question : questions.next(POLLED_QUESTIONS_MAX)) {
                request(new Content.OfMissingBallots(
                        new MissingBallots(chain.epoch().number(), question.id(), question.voters())));
            }
        }
    }

    // --- services for the agreement --------------------------------------------------------------------------------

    @Override
    public long wallMillis() {
        return local.wallMillis();
    }

    @Override
    public long clockSkewMillis() {
        return settings.clockSkewMillis();
    }

    @Override
    public boolean isUrgent(long millis) {
        return shared.nextEpoch().isUrgent(millis);
    }

    @Override
    public NextEpoch.Plan plan(long millis) {
        return shared.nextEpoch().plan(self, recent.all(), millis);
    }

    @Override
    public Judgement evaluate(Block block) {
        return shared.nextEpoch().evaluate(block);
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
    public boolean persist(Map<String, Bytes> changes) {
        return store.persist(changes);
    }

    @Override
    public void broadcast(Content content) {
        for (int voter = 0; voter < directory.size(); voter++) {
            if (voter != self) {
                outbox.add(voter, content);
            }
        }
    }

    /** Sends a request to a random other voter. */
    private void request(Content content) {
        int others = directory.size() - 1;
        if (others > 0) {
            outbox.add((self + 1 + local.random().nextInt(others)) % (others + 1), content);
        }
    }
}
