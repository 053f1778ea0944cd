package io.murmur.hierarchical.voting;

import io.murmur.hierarchical.voting.agreement.Block;
import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.chain.Chain;
import io.murmur.hierarchical.voting.chain.ChainPublisher;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionSettings;
import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.hierarchical.voting.chain.Epochs;
import io.murmur.hierarchical.voting.chain.EvidencePool;
import io.murmur.hierarchical.voting.chain.NextEpoch;
import io.murmur.hierarchical.voting.chain.OldEntries;
import io.murmur.hierarchical.voting.chain.OpenQuestion;
import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.chain.Questions;
import io.murmur.hierarchical.voting.chain.Republisher;
import io.murmur.hierarchical.voting.chain.VoterDirectory;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.OwnSignature;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.AskedQuestion;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.hierarchical.voting.voter.OpenBlock;
import io.murmur.hierarchical.voting.voter.OwnBallots;
import io.murmur.hierarchical.voting.voter.Voter;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.wire.Bytes;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An agent's way from block to block, and from one epoch to the next. In some epochs it is a voter. */
final class ChainFollower {

    private final AgentContext local;
    private final DecisionSettings settings;
    private final OwnSignature own;
    private final SignatureCheck signatures;
    private final DecisionStore store;
    private final Questions questions;
    private final Passports passports;
    private final Runnable onProgress;
    private final Epochs epochs = new Epochs();
    private final EvidencePool accusations;
    private final OwnBallots answers;
    private final OldEntries old;
    private final ChainPublisher notices;
    private final Republisher republisher;
    private @Nullable Chain chain;
    private @Nullable NextEpoch successors;
    private @Nullable Voter voting;
    private long version;

    /**
     * The way of an agent that has not started.
     *
     * @param passports says which voters the authority has revoked
     * @param onProgress is called when entries that came earlier can be judged anew
     */
    ChainFollower(
            AgentContext local,
            DecisionSettings settings,
            OwnSignature own,
            SignatureCheck signatures,
            DecisionStore store,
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
        this.accusations = new EvidencePool(signatures, hasher());
        this.answers = new OwnBallots(store);
        this.old = new OldEntries(local);
        this.notices = new ChainPublisher(local, VoterDirectory.identity(own.publicKey(), hasher()));
        this.republisher = new Republisher(own.publicKey(), notices, epochs, accusations);
    }

    private Hasher hasher() {
        return local.tools().hasher();
    }

    /** Returns what is decided; null as long as the agent knows of no voters. */
    @Nullable
    Chain chain() {
        return chain;
    }

    /** Returns the agent's part as a voter; null if it is none. */
    @Nullable
    Voter voting() {
        return voting;
    }

    Epochs epochs() {
        return epochs;
    }

    EvidencePool accusations() {
        return accusations;
    }

    ChainPublisher notices() {
        return notices;
    }

    Republisher republisher() {
        return republisher;
    }

    OldEntries old() {
        return old;
    }

    /** Returns a number that changes with each step. */
    long version() {
        return version + (voting == null ? 0 : voting.ballots());
    }

    /** Takes the news that there is something to decide, or to decide otherwise. */
    void changed() {
        version++;
        if (voting != null) {
            voting.reconsider();
        }
    }

    /** Goes on where the agent was before a restart. */
    void recall(Map<String, Bytes> kept) {
        epochs.recall(kept, hasher());
        answers.recall(kept);
        SignedEpoch current = epochs.current();
        if (current != null) {
            Chain before =
                    openChain(epochs.begun().firstEntry().getValue().founding().epoch());
            before.begin(current.epoch());
            store.keepSoon(before.recall(kept));
            begin(current);
            republisher.restarted(before);
            if (!before.successor().isZero()) {
                succeed(epochs.get(before.successor())); // it stopped between two epochs
            } else if (voting != null) {
                voting.recall(kept);
            }
        }
    }

    private Chain openChain(Epoch first) {
        Chain opened = new Chain(first, settings, hasher());
        chain = opened;
        successors = new NextEpoch(opened, epochs, accusations, passports, hasher());
        return opened;
    }

    /** Enters an epoch: the first one, or the one that the last block names. */
    void enter(SignedEpoch next) {
        Chain now = chain;
        if (now == null) {
            now = openChain(next.epoch());
            store.keepSoon(epochs.begin(next, null));
        } else {
            store.keepSoon(epochs.begin(next, now.certificate(now.height() - 1)));
            now.begin(next.epoch());
        }
        questions.beginAnew();
        begin(next);
        if (voting != null) {
            // one that the authority named is told already, unless its teller has deleted it
            notices.epoch(next, next.epoch().changes() > 0 ? voting.self() : 1 + voting.self());
            voting.answerAgain();
        }
        onProgress.run();
    }

    private void begin(SignedEpoch founding) {
        Chain now = Objects.requireNonNull(chain, "an epoch has a chain");
        NextEpoch after = Objects.requireNonNull(successors, "a chain has successors");
        Epoch epoch = founding.epoch();
        version++;
        boolean wasVoter = voting != null && voting.hasVote();
        if (voting != null) {
            voting.end();
        }
        int self = epoch.voter(own.publicKey());
        Voter.Memory memory = new Voter.Memory(answers, notices, after);
        voting = self < 0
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
                        memory,
                        this::accuse,
                        this::close);
        local.observe(new DecisionEvent.EpochBegan(
                epoch.number(), epoch.votes(), voting != null && voting.hasVote(), wasVoter));
    }

    /** Takes genuine evidence. Returns whether it says something new. */
    boolean accuse(Evidence evidence) {
        SignedEpoch of = epochs.of(evidence.epoch());
        SignedEpoch now = epochs.current();
        if (of == null || now == null || !accusations.add(evidence, of.epoch())) {
            return false;
        }
        Bytes key = of.epoch().voters().get(evidence.voter()).key();
        if (accusations.isOpen(key, now.epoch())) { // else it is old news to an agent that has just started
            long voter = VoterDirectory.identity(key, hasher()).prefix();
            local.observe(new DecisionEvent.Contradicted(evidence.lie(), voter));
        }
        changed();
        return true;
    }

    /** Closes the questions of a block, whether this agent took part in the decision or learnt of it. */
    void close(Certificate certificate) {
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
        store.keepSoon(changes);
        old.delete(now.recent());
        boolean isLast = certificate.block().height() == now.height() - 1;
        if (update.isRollback()) {
            rolledBack(isLast);
        }
        if (voting != null) {
            voting.closed();
        }
        if (isLast && !now.successor().isZero()) {
            succeed(next);
        } else if (update.isRollback()) {
            onProgress.run();
        }
    }

    private void closeQuestions(Certificate certificate, Chain now, Map<String, Bytes> changes) {
        for (QuestionResult result : certificate.block().results()) {
            OpenQuestion open = questions.get(result.question());
            if (open != null) {
                changes.putAll(now.add(open.asked()));
                old.closed(open.asked(), certificate.block().height());
                questions.remove(open);
            }
            changes.putAll(answers.forget(result.question()));
            local.observe(new DecisionEvent.Decided(result, certificate.block().height(), certificate.round()));
        }
        changes.putAll(answers.trim(question -> questions.get(question) != null));
    }

    /** Takes the text of a question that was closed before its entry arrived. */
    void closedEarlier(AskedQuestion asked) {
        if (chain != null) {
            store.keepSoon(chain.add(asked));
            old.closed(asked, chain.closedAt(asked.id()));
            changed();
        }
    }

    /** Discards what followed from blocks that were rolled back. The questions are then read from the state again. */
    private void rolledBack(boolean isLast) {
        questions.held().forEach(questions::remove);
        old.clear();
        if (isLast && voting != null) {
            store.keepSoon(Collections.singletonMap(OpenBlock.STATE, Bytes.NONE));
            voting.discardBlocks();
        }
    }

    /** Ends the epoch. The agent may have to wait for the next one. */
    private void succeed(@Nullable SignedEpoch next) {
        if (next != null) {
            enter(next);
            return;
        }
        if (voting != null) {
            voting.end();
        }
        onProgress.run(); // the epoch may have come before its certificate
    }

    /** Returns the epoch that a block names behind the last one; null if the agent has to hear of it first. */
    private @Nullable SignedEpoch next(Block block) {
        SignedEpoch known = epochs.get(block.nextEpoch());
        if (known != null || successors == null || block.nextEpoch().isZero()) {
            return known;
        }
        Epoch derived = chain != null && chain.height() == block.height() ? successors.after(block) : null;
        SignedEpoch next = derived == null ? null : new SignedEpoch(derived, Bytes.NONE);
        if (next != null) {
            store.keepSoon(epochs.learn(next));
        }
        return next;
    }
}
