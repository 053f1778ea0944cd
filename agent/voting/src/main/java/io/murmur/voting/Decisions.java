package io.murmur.voting;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.RecordStore;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.TimerKinds;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.chain.AuthorityStore;
import io.murmur.voting.chain.Chain;
import io.murmur.voting.chain.ChainPublisher;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.DecisionNames;
import io.murmur.voting.chain.DecisionSettings;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.DroppedQuestions;
import io.murmur.voting.chain.Epochs;
import io.murmur.voting.chain.OpenLists;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.Passports;
import io.murmur.voting.chain.QuestionEntry;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.chain.SupportSurvey;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.chain.VoterDirectory;
import io.murmur.voting.countersign.Attestation;
import io.murmur.voting.countersign.Collected;
import io.murmur.voting.countersign.Countersigner;
import io.murmur.voting.countersign.Countersigning;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.proof.DecisionCodec;
import io.murmur.voting.proof.DecisionCodec.Content;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.voter.Voter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's entry point to voting. Dispatches the entries that carry epochs, questions and certificates, and forwards
 * messages and votes to the {@link Voter} if the agent has one.
 *
 * <p>An agent without open questions sets no timer and sends nothing.
 */
public final class Decisions {
    private final AgentContext local;
    private final SignatureCheck signatures;
    private final AuthorityStore store;
    private final Hash identity;
    private final Questions questions;
    private final Passports passports;
    private final ChainFollower follower;
    private final DroppedQuestions droppedQuestions;
    private final QuestionIntake questionIntake;
    private final CertificateIntake certificateIntake;

    private final Bytes publicKey;

    /** The current authority first. */
    private List<Bytes> authorities;

    private @Nullable Countersigner countersigner;

    /** Null until the authority has published an attestation. */
    private @Nullable Countersigning countersigning;

    private boolean isStale;
    private boolean isScanning;

    /**
     * Creates an instance that is idle until {@link #start}.
     *
     * @param authority the public key that signs voter sets
     * @param store durable storage for votes and results
     */
    public Decisions(
            AgentContext local,
            DecisionSettings settings,
            IdentitySigner own,
            SignatureCheck signatures,
            Bytes authority,
            RecordStore store) {
        this.local = local;
        this.signatures = signatures;
        this.authorities = List.of(authority);
        this.publicKey = own.publicKey();
        this.store = new AuthorityStore(store);
        this.questions = new Questions(this::isUndecided, local::wallMillis);
        this.identity = VoterDirectory.identity(own.publicKey(), hasher());
        this.passports = new Passports(authority, signatures, hasher());
        this.follower =
                new ChainFollower(local, settings, own, signatures, this.store, questions, passports, this::rescan);
        OpenLists lists = new OpenLists(local, settings, own.publicKey(), follower.epochs());
        this.droppedQuestions = new DroppedQuestions(local, this.store);
        this.questionIntake = new QuestionIntake(local, follower, questions, lists, droppedQuestions);
        this.certificateIntake = new CertificateIntake(local, settings, signatures, follower);
    }

    /** Lets this agent take part in post-quantum certificates. Call it before {@link #start}. */
    public Decisions countersigningWith(Countersigner key) {
        countersigner = key;
        return this;
    }

    /** Sets the trusted authorities, the current one first. Call it before {@link #start}. */
    public Decisions trusting(List<Bytes> keys) {
        authorities = List.copyOf(keys);
        passports.trust(authorities);
        return this;
    }

    /**
     * Changes the trusted authorities of a started instance. The voters, their questions and their results stay, and
     * what only a retired authority has signed no longer takes effect.
     */
    public void trust(long nowNanos, List<Bytes> keys) {
        local.now(nowNanos);
        store.share(trusting(keys).authorities);
        forgetRetiredEpochs();
        follower.onChange();
        rescan();
        afterInput();
    }

    private void forgetRetiredEpochs() {
        Chain chain = follower.chain();
        store.persistAsync(
                follower.epochs().retain(each -> signer(each) >= 0, chain == null ? Hash.ZERO : chain.successor()));
    }

    /** Returns the index of the authority that signed an epoch, or -1. */
    private int signer(SignedEpoch epoch) {
        return IntStream.range(0, authorities.size())
                .filter(index -> epoch.isSignedBy(authorities.get(index), signatures, hasher()))
                .findFirst()
                .orElse(-1);
    }

    private Hasher hasher() {
        return local.tools().hasher();
    }

    /** Restores the state persisted before a restart. */
    public void start() {
        Map<String, Bytes> records = store.open(authorities, signatures, hasher());
        droppedQuestions.restore(records);
        follower.restore(records);
        forgetRetiredEpochs();
        rescan();
    }

    /**
     * Evaluates all entries again, since some could not be verified when they arrived. Loops instead of recursing: a
     * scan can trigger another, and an agent that joins late passes through many epochs.
     */
    private void rescan() {
        isStale = true;
        if (isScanning) {
            return;
        }
        isScanning = true;
        try {
            while (isStale) {
                isStale = false;
                local.state().forEach(Scope.SWARM, this::onEntry);
                Chain chain = follower.chain();
                if (chain != null) {
                    questionIntake.reopenDropped(chain);
                }
            }
        } finally {
            isScanning = false;
        }
    }

    /** Handles a message of voting or of countersigning. */
    public void receive(Bytes body, long sender, Reply reply) {
        if (body.first() == Family.COUNTERSIGNATURE) {
            Chain chain = follower.chain();
            if (countersigning != null && chain != null) {
                countersigning.receive(body, sender, reply, chain);
            }
            return;
        }
        Content content = DecisionCodec.read(body, hasher());
        Voter voter = follower.voter();
        if (content == null) {
            local.observe(new DecisionEvent.Rejected(sender, DecisionEvent.Reason.MALFORMED));
        } else if (voter != null) {
            voter.receive(content, sender, reply);
        }
    }

    /** Handles a timer of kind {@link TimerKinds#DECISIONS} or {@link TimerKinds#AGREEMENT}. */
    public void fire(long token) {
        Voter voter = follower.voter();
        Chain chain = follower.chain();
        if (token == ChainPublisher.TIMER) {
            follower.publisher().fire();
        } else if (token == Countersigning.TIMER && countersigning != null) {
            countersigning.fire();
        } else if (token == QuestionIntake.TIMER && chain != null) {
            questionIntake.fire(chain);
        } else if (voter != null) {
            voter.fire(token);
        }
    }

    /** Runs the work that the last input deferred. No other datagram may be under construction. */
    public void afterInput() {
        Chain chain = follower.chain();
        do {
            settleVoter();
        } while (chain != null && questionIntake.review(chain));
        questionIntake.afterInput();
        follower.publisher().afterInput();
        if (countersigning != null) {
            countersigning.afterInput();
        }
    }

    private void settleVoter() {
        Voter settled = null;
        Voter voter = follower.voter();
        while (voter != null && !voter.equals(settled)) { // settling may end the epoch and create a new voter
            voter.afterInput();
            settled = voter;
            voter = follower.voter();
        }
    }

    /** Handles an entry that is new in the state. */
    public void onEntry(Entry entry) {
        if (entry.scope() != Scope.SWARM || !OwnedKey.isOwned(entry.keyBytes())) {
            return;
        }
        String name = DecisionNames.of(entry);
        Voter voter = follower.voter();
        Chain chain = follower.chain();
        if (name.startsWith(DecisionNames.QUESTION) && chain != null) {
            questionIntake.onQuestionEntry(entry, chain);
        } else if (name.startsWith(DecisionNames.CERTIFICATE) && chain != null) {
            certificateIntake.onEntry(entry, chain);
        } else if (name.startsWith(DecisionNames.OPEN)) {
            questionIntake.onListEntry(entry);
        } else if (name.startsWith(DecisionNames.EPOCH)) {
            onEpochEntry(entry);
        } else if (name.startsWith(DecisionNames.EVIDENCE)) {
            onEvidenceEntry(entry);
        } else if (name.startsWith(DecisionNames.ATTESTATION)) {
            onAttestationEntry(entry);
        } else if (name.equals(DecisionNames.VOTER) && voter != null) {
            voter.onAddressEntry(entry.owner(), Bytes.of(entry.value()));
        } else if (name.equals(DecisionNames.SUPPORT_REQUEST)) {
            survey().onRequest(entry);
        } else if (name.equals(DecisionNames.SUPPORT)) {
            follower.onChange();
        } else {
            onPassportOrRevocation(name, entry);
        }
    }

    private void onPassportOrRevocation(String name, Entry entry) {
        if (passports.onEntry(name, entry)) {
            follower.onChange();
        }
        if (passports.knownRevocation(entry) != null) {
            follower.publisher().onPublished(name);
        }
    }

    /** Handles another agent's entry that clock repair removed from the state. */
    public void onDropped(Entry entry) {
        Chain chain = follower.chain();
        if (chain != null
                && entry.scope() == Scope.SWARM
                && OwnedKey.isOwned(entry.keyBytes())
                && !entry.isTombstone()) {
            questionIntake.onDropped(entry);
            follower.republisher().onDropped(DecisionNames.of(entry), passports.knownRevocation(entry), chain);
        }
    }

    private void onEpochEntry(Entry entry) {
        SignedEpoch found = SignedEpoch.read(Bytes.of(entry.value()), hasher());
        if (found == null) {
            follower.republisher().onDeleted(DecisionNames.of(entry));
            return;
        }
        Epoch epoch = found.epoch();
        Chain now = follower.chain();
        Epochs epochs = follower.epochs();
        boolean isNamed = now != null && now.successor().equals(epoch.hash());
        int signer = signer(found);
        boolean isSignedByAuthority = signer >= 0;
        SignedEpoch verified = isSignedByAuthority ? found : new SignedEpoch(epoch, Bytes.NONE);
        if (isNamed || isSignedByAuthority) {
            store.persistAsync(epochs.learn(verified, signer == 0));
        }
        if (epochs.get(epoch.hash()) != null) {
            follower.publisher().onPublished(DecisionNames.epoch(epoch));
        }
        if (isNamed || (now == null && isSignedByAuthority && epoch.number() == 0)) {
            follower.enter(Objects.requireNonNullElse(epochs.get(epoch.hash()), verified));
        } else if (isSignedByAuthority) {
            follower.onChange();
        }
    }

    private void onAttestationEntry(Entry entry) {
        Attestation attestation = Attestation.read(Bytes.of(entry.value()));
        if (countersigner != null
                && attestation != null
                && authorities.stream().anyMatch(key -> attestation.isSignedBy(key, signatures, hasher()))) {
            if (countersigning == null) {
                countersigning = new Countersigning(local, publicKey, countersigner, follower.epochs());
            }
            countersigning.learn(attestation);
        }
    }

    private void onEvidenceEntry(Entry entry) {
        Evidence evidence = Evidence.read(Bytes.of(entry.value()), hasher());
        SignedEpoch of = evidence == null ? null : follower.epochs().of(evidence.epoch());
        if (evidence == null || of == null || !evidence.proves(of.epoch(), signatures, hasher())) {
            return;
        }
        follower.publisher().onPublished(DecisionNames.evidence(evidence));
        boolean _ = follower.addEvidence(evidence);
        Chain now = follower.chain();
        if (entry.owner() == local.id() && now != null) {
            follower.oldEntries().add(now.height(), Bytes.of(entry.keyBytes()));
        }
    }

    private boolean isUndecided(OpenQuestion question) {
        Chain chain = follower.chain();
        return chain != null && questionIntake.isUndecided(question, chain);
    }

    /** Casts this agent's ballot. An agent cannot change its choice for a question. */
    public VoteOutcome vote(long nowNanos, Hash question, int choice) {
        local.now(nowNanos);
        Voter voter = follower.voter();
        if (voter == null) {
            return VoteOutcome.NOT_A_VOTER;
        }
        if (!voter.hasVote()) {
            return VoteOutcome.BARRED;
        }
        VoteOutcome outcome = voter.vote(question, choice);
        follower.onChange();
        voter.afterInput();
        return outcome;
    }

    /** Returns whether the quota and the rate limit allow this agent another question. */
    public boolean mayAsk() {
        Chain chain = follower.chain();
        return chain != null && questionIntake.mayAsk(chain);
    }

    /** Returns the key for a question asked now. It encodes the time and the last block. */
    public byte[] questionKey(String name) {
        Chain chain = follower.chain();
        return DecisionNames.key(
                identity,
                chain == null
                        ? DecisionNames.QUESTION + name
                        : chain.origin(local.wallMillis()).name(name));
    }

    /**
     * Returns the value that cancels a question when written under its key; null unless the question is open and this
     * agent is its author.
     */
    public @Nullable Bytes cancellation(Hash question) {
        OpenQuestion open = questions.get(question);
        return open == null || open.asked().author() != local.id() ? null : QuestionEntry.cancellation(open);
    }

    /** Returns the key under which this agent publishes an epoch. */
    public byte[] epochKey(Epoch epoch) {
        return DecisionNames.key(identity, DecisionNames.epoch(epoch));
    }

    /** Returns the survey of the voters' support for the weight rule with factors. */
    public SupportSurvey survey() {
        return follower.survey();
    }

    /** Returns the key under which this agent publishes an attestation. */
    public byte[] attestationKey(Attestation attestation) {
        return DecisionNames.key(identity, attestation.name());
    }

    /** Requests the countersignatures of a decided block, as {@link Countersigning#collect} does. */
    public Collected collectCountersignatures(long nowNanos, Block block, long waitNanos) {
        local.now(nowNanos);
        return countersigning == null ? Collected.Refused.NOT_ATTESTED : countersigning.collect(block, waitNanos);
    }

    /** Returns a counter that changes whenever {@link #view} does, and when countersignatures may be complete. */
    public long version() {
        return follower.version() + (countersigning == null ? 0 : countersigning.version());
    }

    /** Returns a snapshot of the epochs, questions and results known to this agent. */
    public DecisionView view() {
        Chain chain = follower.chain();
        Voter voter = follower.voter();
        return chain == null
                ? DecisionView.NONE
                : DecisionView.of(
                        follower.epochs(),
                        chain,
                        questions,
                        follower.evidencePool(),
                        voter == null ? -1 : voter.self());
    }

    /** Returns whether a publication, an agreement or a voter's open question is pending. */
    boolean isBusy() {
        Voter voter = follower.voter();
        return !follower.publisher().isDone() || (voter != null && voter.isBusy());
    }
}
