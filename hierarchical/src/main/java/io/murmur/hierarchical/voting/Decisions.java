package io.murmur.hierarchical.voting;

import io.murmur.hierarchical.TimerKinds;
import io.murmur.hierarchical.voting.chain.AuthorityStore;
import io.murmur.hierarchical.voting.chain.Chain;
import io.murmur.hierarchical.voting.chain.ChainPublisher;
import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.DecisionNames;
import io.murmur.hierarchical.voting.chain.DecisionSettings;
import io.murmur.hierarchical.voting.chain.DecisionStore;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.hierarchical.voting.chain.DroppedQuestions;
import io.murmur.hierarchical.voting.chain.Epochs;
import io.murmur.hierarchical.voting.chain.OpenLists;
import io.murmur.hierarchical.voting.chain.OpenQuestion;
import io.murmur.hierarchical.voting.chain.Passports;
import io.murmur.hierarchical.voting.chain.QuestionEntry;
import io.murmur.hierarchical.voting.chain.Questions;
import io.murmur.hierarchical.voting.chain.VoteOutcome;
import io.murmur.hierarchical.voting.chain.VoterDirectory;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.OwnSignature;
import io.murmur.hierarchical.voting.epoch.SignatureCheck;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.DecisionCodec;
import io.murmur.hierarchical.voting.proof.DecisionCodec.Content;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.hierarchical.voting.voter.Voter;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An agent's part in the decisions of its swarm. It learns of voters, questions and certificates as entries. If it is a voter
 * itself, {@link Voter} does the rest.
 *
 * <p>An agent that knows of no open question sets no timer and sends nothing.
 */
public final class Decisions {
    private final AgentContext local;
    private final SignatureCheck signatures;
    private final Bytes authority;
    private final AuthorityStore store;
    private final Hash identity;
    private final Questions questions;
    private final Passports passports;
    private final ChainFollower course;
    private final DroppedQuestions droppedQuestions;
    private final QuestionIntake questionIntake;
    private final CertificateIntake certificateIntake;

    private boolean isStale;
    private boolean isLooking;

    /**
     * The part of an agent that has not started.
     *
     * @param authority the public key that vouches for the first voters
     * @param store where the host keeps the agent's votes
     */
    public Decisions(
            AgentContext local,
            DecisionSettings settings,
            OwnSignature own,
            SignatureCheck signatures,
            Bytes authority,
            DecisionStore store) {
        this.local = local;
        this.signatures = signatures;
        this.authority = authority;
        this.store = new AuthorityStore(store);
        this.questions = new Questions(this::isUndecided, local::nowMillis);
        this.identity = VoterDirectory.identity(own.publicKey(), hasher());
        this.passports = new Passports(authority, signatures, hasher());
        this.course =
                new ChainFollower(local, settings, own, signatures, this.store, questions, passports, this::lookAgain);
        OpenLists lists = new OpenLists(local, settings, own.publicKey(), course.epochs());
        this.droppedQuestions = new DroppedQuestions(local, this.store);
        this.questionIntake = new QuestionIntake(local, course, questions, lists, droppedQuestions);
        this.certificateIntake = new CertificateIntake(local, settings, signatures, course);
    }

    private Hasher hasher() {
        return local.tools().hasher();
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    /** Goes on where the agent was before a restart. */
    public void start() {
        Map<String, Bytes> kept = store.open(authority, signatures, hasher());
        droppedQuestions.recall(kept);
        course.recall(kept);
        lookAgain();
    }

    /**
     * Looks at all entries again, since what came earlier can be judged now. What is learnt thereby may ask for it once more, which
     * happens here and not within: an agent that joins late goes through many epochs.
     */
    private void lookAgain() {
        isStale = true;
        if (isLooking) {
            return;
        }
        isLooking = true;
        try {
            while (isStale) {
                isStale = false;
                local.state().forEach(Scope.SWARM, this::learnt);
                Chain chain = course.chain();
                if (chain != null) {
                    questionIntake.reopenDropped(chain);
                }
            }
        } finally {
            isLooking = false;
        }
    }

    /** Takes a message of another voter. */
    public void receive(Bytes body, long sender, Reply reply) {
        Content content = DecisionCodec.read(body, hasher());
        Voter voting = course.voting();
        if (content == null) {
            local.observe(new DecisionEvent.Refused(sender, DecisionEvent.Reason.MALFORMED));
        } else if (voting != null) {
            voting.receive(content, sender, reply);
        }
    }

    /** Takes a timer of {@link TimerKinds#DECISIONS} or {@link TimerKinds#AGREEMENT}. */
    public void fire(long token) {
        Voter voting = course.voting();
        Chain chain = course.chain();
        if (token == ChainPublisher.TIMER) {
            course.notices().fire();
        } else if (token == QuestionIntake.TIMER && chain != null) {
            questionIntake.fire(chain);
        } else if (voting != null) {
            voting.fire(token);
        }
    }

    /** Does what an input left to do. Nothing else may be about to be sent. */
    public void settle() {
        Chain chain = course.chain();
        do {
            settleVoting();
        } while (chain != null && questionIntake.review(chain));
        questionIntake.settle();
        course.notices().settle();
    }

    private void settleVoting() {
        Voter settled = null;
        Voter voting = course.voting();
        while (voting != null && !voting.equals(settled)) { // the end of one epoch is the beginning of the next
            voting.settle();
            settled = voting;
            voting = course.voting();
        }
    }

    // --- what entries say ------------------------------------------------------------------------------------------

    /** Takes an entry that is new in the state. */
    public void learnt(Entry entry) {
        if (entry.scope() != Scope.SWARM || !OwnedKey.isOwned(entry.keyBytes())) {
            return;
        }
        String name = DecisionNames.of(entry);
        Voter voting = course.voting();
        Chain chain = course.chain();
        if (name.startsWith(DecisionNames.QUESTION) && chain != null) {
            questionIntake.learntQuestion(entry, chain);
        } else if (name.startsWith(DecisionNames.CERTIFICATE) && chain != null) {
            certificateIntake.learnt(entry, chain);
        } else if (name.startsWith(DecisionNames.OPEN)) {
            questionIntake.learntList(entry);
        } else if (name.startsWith(DecisionNames.EPOCH)) {
            learntEpoch(entry);
        } else if (name.startsWith(DecisionNames.EVIDENCE)) {
            learntEvidence(entry);
        } else if (name.equals(DecisionNames.VOTER) && voting != null) {
            voting.isAt(entry.owner(), Bytes.of(entry.value()));
        } else {
            learntPassportOrRevocation(name, entry);
        }
    }

    private void learntPassportOrRevocation(String name, Entry entry) {
        if (passports.learnt(name, entry)) {
            course.changed();
        }
        if (passports.knownRevocation(entry) != null) {
            course.notices().learnt(name);
        }
    }

    /** Takes another agent's entry that clock repair removed from the state. */
    public void dropped(Entry entry) {
        Chain chain = course.chain();
        if (chain != null
                && entry.scope() == Scope.SWARM
                && OwnedKey.isOwned(entry.keyBytes())
                && !entry.isTombstone()) {
            questionIntake.dropped(entry);
            course.republisher().dropped(DecisionNames.of(entry), passports.knownRevocation(entry), chain);
        }
    }

    private void learntEpoch(Entry entry) {
        SignedEpoch found = SignedEpoch.read(Bytes.of(entry.value()), hasher());
        if (found == null) {
            course.republisher().deleted(DecisionNames.of(entry));
            return;
        }
        Epoch epoch = found.epoch();
        Chain now = course.chain();
        Epochs epochs = course.epochs();
        boolean isNamed = now != null && now.successor().equals(epoch.hash());
        boolean isByAuthority = found.isBy(authority, signatures, hasher());
        SignedEpoch sound = isByAuthority ? found : new SignedEpoch(epoch, Bytes.NONE);
        if (isNamed || isByAuthority) {
            store.keepSoon(epochs.learn(sound));
        }
        if (epochs.get(epoch.hash()) != null) {
            course.notices().learnt(DecisionNames.epoch(epoch));
        }
        if (isNamed || (now == null && isByAuthority && epoch.number() == 0)) {
            course.enter(sound);
        } else if (isByAuthority) {
            course.changed();
        }
    }

    private void learntEvidence(Entry entry) {
        Evidence evidence = Evidence.read(Bytes.of(entry.value()), hasher());
        SignedEpoch of = evidence == null ? null : course.epochs().of(evidence.epoch());
        if (evidence == null || of == null || !evidence.proves(of.epoch(), signatures, hasher())) {
            return;
        }
        course.notices().learnt(DecisionNames.evidence(evidence));
        boolean _ = course.accuse(evidence);
        Chain now = course.chain();
        if (entry.owner() == local.id() && now != null) {
            course.old().add(now.height(), Bytes.of(entry.keyBytes()));
        }
    }

    private boolean isUndecided(OpenQuestion question) {
        Chain chain = course.chain();
        return chain != null && questionIntake.isUndecided(question, chain);
    }

    // --- what the application wants --------------------------------------------------------------------------------

    /** Answers a question in this agent's name. It answers each question once. */
    public VoteOutcome vote(long nowNanos, Hash question, int choice) {
        local.now(nowNanos);
        Voter voting = course.voting();
        if (voting == null) {
            return VoteOutcome.NOT_A_VOTER;
        }
        if (!voting.hasVote()) {
            return VoteOutcome.BARRED;
        }
        VoteOutcome outcome = voting.vote(question, choice);
        course.changed();
        voting.settle();
        return outcome;
    }

    /** Returns whether the agent may ask one more question. */
    public boolean hasRoom() {
        Chain chain = course.chain();
        return chain != null && questionIntake.mayAsk(chain);
    }

    /** Returns a key under which this agent may ask a question now. It includes the time and the last block. */
    public byte[] questionKey(String name) {
        Chain chain = course.chain();
        return DecisionNames.key(
                identity,
                chain == null
                        ? DecisionNames.QUESTION + name
                        : chain.origin(local.nowMillis()).name(name));
    }

    /**
     * Returns the value that cancels a question when it is written under the question's key; null unless the question is open
     * and this agent asked it.
     */
    public @Nullable Bytes withdrawal(Hash question) {
        OpenQuestion open = questions.get(question);
        return open == null || open.asked().author() != local.id() ? null : QuestionEntry.cancellation(open);
    }

    /** Returns the key under which this agent tells the swarm an epoch. */
    public byte[] epochKey(Epoch epoch) {
        return DecisionNames.key(identity, DecisionNames.epoch(epoch));
    }

    /** Returns a number that changes with everything that {@link #view} shows. */
    public long version() {
        return course.version();
    }

    /** Returns what this agent knows of questions and results. */
    public DecisionView view() {
        Chain chain = course.chain();
        Voter voting = course.voting();
        return chain == null
                ? DecisionView.NONE
                : DecisionView.of(
                        course.epochs(), chain, questions, course.accusations(), voting == null ? -1 : voting.self());
    }

    /** Returns whether the agent has anything to do for decisions. If not, it sets no timer. */
    boolean isBusy() {
        Voter voting = course.voting();
        return !course.notices().isDone() || (voting != null && voting.isBusy());
    }
}
