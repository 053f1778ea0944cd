package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.ChainPublisher;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.Epochs;
import io.murmur.voting.chain.EvidencePool;
import io.murmur.voting.chain.NextEpoch;
import io.murmur.voting.chain.OldEntries;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.Passports;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.chain.Republisher;
import io.murmur.voting.chain.SupportSurvey;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.voter.OpenBlock;
import io.murmur.voting.voter.OwnBallots;
import io.murmur.voting.voter.Voter;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows the chain of decided blocks and switches epochs. Runs a {@link Voter} while this agent is in the voter set.
 */
final class ChainFollower {

    private final AgentContext local;
    private final DecisionSettings settings;
    private final IdentitySigner own;
    private final SignatureCheck signatures;
    private final RecordStore store;
    private final Questions questions;
    private final Passports passports;
    private final Runnable onProgress;
    private final Epochs epochs = new Epochs();
    private final EvidencePool evidencePool;
    private final OwnBallots ownBallots;
    private final OldEntries oldEntries;
    private final ChainPublisher publisher;
    private final Republisher republisher;
    private @Nullable Chain chain;
    private @Nullable NextEpoch nextEpoch;
    private @Nullable Voter voter;
    private @Nullable SupportSurvey survey;
    private long version;

    /**
     * Creates a follower without an epoch.
     *
     * @param passports the source of revocations
     * @param onProgress called when entries received earlier must be evaluated again
     */
    ChainFollower(
            AgentContext local,
            DecisionSettings settings,
            IdentitySigner own,
            SignatureCheck signatures,
            RecordStore store,
            Questions questions,
            Passports passports,
            Runnable onProgress) {
        this.local = local;
        this.settings = settings;
        this.own = own;
        this.signatures = signatures;
        this.store = store;
        this.questions = questions;
        this.passports = passports;
        this.onProgress = onProgress;
        this.evidencePool = new EvidencePool(signatures, hasher());
        this.ownBallots = new OwnBallots(store);
        this.oldEntries = new OldEntries(local);
        this.publisher = new ChainPublisher(local, VoterDirectory.identity(own.publicKey(), hasher()));
        this.republisher = new Republisher(own.publicKey(), publisher, epochs, evidencePool);
    }

    private Hasher hasher() {
        return local.tools().hasher();
    }

    /** Returns the chain; null until the first epoch is known. */
    @Nullable
    Chain chain() {
        return chain;
    }

    /** Returns null unless this agent is in the current voter set. */
    @Nullable
    Voter voter() {
        return voter;
    }

    Epochs epochs() {
        return epochs;
    }

    EvidencePool evidencePool() {
        return evidencePool;
    }

    ChainPublisher publisher() {
        return publisher;
    }

    Republisher republisher() {
        return republisher;
    }

    SupportSurvey survey() {
        if (survey == null) {
            survey = new SupportSurvey(local, own, epochs, passports);
        }
        return survey;
    }

    OldEntries oldEntries() {
        return oldEntries;
    }

    /** Returns a counter that changes whenever the visible state does. */
    long version() {
        return version + (voter == null ? 0 : voter.ballots());
    }

    /** Signals that questions, evidence or epochs have changed. */
    void onChange() {
        version++;
        if (voter != null) {
            voter.reevaluate();
        }
    }

    /** Restores the state persisted before a restart. */
    void restore(Map<String, Bytes> records) {
        epochs.restore(records, hasher());
        ownBallots.restore(records);
        SignedEpoch current = epochs.current();
        if (current != null) {
            Chain before = openChain(
                    epochs.started().firstEntry().getValue().signedEpoch().epoch());
            before.startEpoch(current.epoch());
            store.persistAsync(before.restore(records));
            startEpoch(current);
            republisher.onRestart(before);
            if (!before.successor().isZero()) {
                finishEpoch(epochs.get(before.successor())); // the agent stopped between two epochs
            } else if (voter != null) {
                voter.restore(records);
            }
        }
    }

    private Chain openChain(Epoch first) {
        Chain opened = new Chain(first, settings, hasher());
        chain = opened;
        nextEpoch = new NextEpoch(opened, epochs, evidencePool, passports, hasher());
        return opened;
    }

    /** Enters the first epoch, or the one that the last block names. */
    void enter(SignedEpoch next) {
        Chain now = chain;
        if (now == null) {
            now = openChain(next.epoch());
            store.persistAsync(epochs.start(next, null));
        } else {
            store.persistAsync(epochs.start(next, now.certificate(now.height() - 1)));
            now.startEpoch(next.epoch());
        }
        questions.clearBallots();
        startEpoch(next);
        if (voter != null) {
            // an epoch signed by the authority is already published, unless its publisher deleted it
            publisher.epoch(next, next.epoch().changes() > 0 ? voter.self() : 1 + voter.self());
            voter.recastBallots();
        }
        onProgress.run();
    }

    private void startEpoch(SignedEpoch signedEpoch) {
        Chain now = Objects.requireNonNull(chain, "an epoch has a chain");
        NextEpoch after = Objects.requireNonNull(nextEpoch, "created with the chain");
        Epoch epoch = signedEpoch.epoch();
        version++;
        boolean wasVoter = voter != null && voter.hasVote();
        if (voter != null) {
            voter.stop();
        }
        int self = epoch.voter(own.publicKey());
        Voter.Shared shared = new Voter.Shared(ownBallots, publisher, after);
        voter = self < 0
                ? null
                : new Voter(
                        local,
                        settings,
                        own,
                        signatures,
                        store,
                        now,
                        questions,
                        self,
                        shared,
                        this::addEvidence,
                        this::commit);
        local.observe(new DecisionEvent.EpochStarted(
                epoch.number(), epoch.votes(), voter != null && voter.hasVote(), wasVoter));
    }

    /** Adds evidence to the pool. Returns whether it is valid and new. */
    boolean addEvidence(Evidence evidence) {
        SignedEpoch of = epochs.of(evidence.epoch());
        SignedEpoch now = epochs.current();
        if (of == null || now == null || !evidencePool.add(evidence, of.epoch())) {
            return false;
        }
        Bytes key = of.epoch().voters().get(evidence.voter()).key();
        if (evidencePool.isPending(
                key, now.epoch())) { // otherwise a restarted agent is seeing evidence that was already punished
            long agent = VoterDirectory.identity(key, hasher()).prefix();
            local.observe(new DecisionEvent.Equivocated(evidence.kind(), agent));
        }
        onChange();
        return true;
    }

    /** Commits a block and closes its questions, whether this agent decided it or received its certificate. */
    void commit(Certificate certificate) {
        Chain now = chain;
        if (now == null) {
            return;
        }
        version++;
        SignedEpoch next = next(certificate.block());
        Chain.Update update = now.add(certificate);
        Map<String, Bytes> changes = update.changes();
        closeQuestions(certificate, now, changes);
        changes.putAll(now.trim());
        store.persistAsync(changes);
        oldEntries.delete(now.recent());
        boolean isLast = certificate.block().height() == now.height() - 1;
        if (update.isRollback()) {
            onRollback(isLast);
        }
        if (voter != null) {
            voter.onCommit();
        }
        if (isLast && !now.successor().isZero()) {
            finishEpoch(next);
        } else if (update.isRollback()) {
            onProgress.run();
        }
    }

    private void closeQuestions(Certificate certificate, Chain now, Map<String, Bytes> changes) {
        for (QuestionResult result : certificate.block().results()) {
            OpenQuestion open = questions.get(result.question());
            if (open != null) {
                changes.putAll(now.add(open.asked()));
                oldEntries.closed(open.asked(), certificate.block().height());
                questions.remove(open);
            }
            changes.putAll(ownBallots.forget(result.question()));
            local.observe(new DecisionEvent.Decided(result, certificate.block().height(), certificate.round()));
        }
        changes.putAll(ownBallots.trim(question -> questions.get(question) != null));
    }

    /** Stores a question whose entry arrived after its result. */
    void onClosedQuestion(AskedQuestion asked) {
        if (chain != null) {
            store.persistAsync(chain.add(asked));
            oldEntries.closed(asked, chain.closedAt(asked.id()));
            onChange();
        }
    }

    /** Discards state derived from rolled-back blocks. The questions are then read from their entries again. */
    private void onRollback(boolean isLast) {
        questions.stored().forEach(questions::remove);
        oldEntries.clear();
        if (isLast && voter != null) {
            store.persistAsync(Collections.singletonMap(OpenBlock.STATE, Bytes.NONE));
            voter.discardBlocks();
        }
    }

    /** Finishes the epoch, and enters the next one if it is known. */
    private void finishEpoch(@Nullable SignedEpoch next) {
        if (next != null) {
            enter(next);
            return;
        }
        if (voter != null) {
            voter.stop();
        }
        onProgress.run(); // the next epoch's entry may have arrived before the certificate
    }

    /** Returns the epoch that a block names; null if it names none, or one that is unknown and cannot be derived. */
    private @Nullable SignedEpoch next(Block block) {
        SignedEpoch known = epochs.get(block.nextEpoch());
        if (known != null || nextEpoch == null || block.nextEpoch().isZero()) {
            return known;
        }
        Epoch derived = chain != null && chain.height() == block.height() ? nextEpoch.after(block) : null;
        SignedEpoch next = derived == null ? null : new SignedEpoch(derived, Bytes.NONE);
        if (next != null) {
            store.persistAsync(epochs.learn(next));
        }
        return next;
    }
}
