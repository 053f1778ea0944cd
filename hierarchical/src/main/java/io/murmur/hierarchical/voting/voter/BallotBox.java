package io.murmur.hierarchical.voting.voter;

import io.murmur.hierarchical.voting.chain.DecisionEvent;
import io.murmur.hierarchical.voting.chain.OpenQuestion;
import io.murmur.hierarchical.voting.chain.Questions;
import io.murmur.hierarchical.voting.chain.VoteOutcome;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.OwnSignature;
import io.murmur.hierarchical.voting.proof.Ballot;
import io.murmur.hierarchical.voting.proof.DecisionCodec.Content;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.merkle.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A voter's part in answering questions: it signs its own ballots, and takes those of the others. */
final class BallotBox {
    private final AgentContext local;
    private final OwnSignature own;
    private final VoterSignatures signatures;
    private final Epoch epoch;
    private final Questions questions;
    private final int self;
    private final OwnBallots answers;
    private final Consumer<Ballot> sending;
    private final BiConsumer<Content, Content> accusing;
    private long taken;

    /** Whether there may be answers of an earlier epoch that are not given in this one yet. */
    private boolean hasToRepeat;

    /**
     * The part of a voter in an epoch.
     *
     * @param self its number among the voters
     * @param answers what it has answered so far
     * @param sending sends a ballot to all other voters
     * @param accusing takes two ballots of one voter that contradict each other
     */
    BallotBox(
            AgentContext local,
            OwnSignature own,
            VoterSignatures signatures,
            Epoch epoch,
            Questions questions,
            int self,
            OwnBallots answers,
            Consumer<Ballot> sending,
            BiConsumer<Content, Content> accusing) {
        this.local = local;
        this.own = own;
        this.signatures = signatures;
        this.epoch = epoch;
        this.questions = questions;
        this.self = self;
        this.answers = answers;
        this.sending = sending;
        this.accusing = accusing;
    }

    /** Returns how many ballots of others came so far. */
    long taken() {
        return taken;
    }

    /** Takes a new question. This voter may have answered it before a restart. */
    void asked(OpenQuestion question) {
        Ballot before = answers.of(question.id(), epoch.number(), self);
        if (before != null) {
            question.add(before);
        } else if (answers.choice(question.id()) > 0) {
            hasToRepeat = true;
        }
    }

    /** Takes the news that this epoch begins, in which ballots of the one before do not count. */
    void answerAgain() {
        hasToRepeat = true;
    }

    /** Answers again as in an earlier epoch, unless that is done. If the disk fails, it is tried again later. */
    void repeat() {
        if (!hasToRepeat) {
            return;
        }
        List<Ballot> ballots = new ArrayList<>();
        for (OpenQuestion question : questions.all()) {
            int choice = answers.choice(question.id());
            if (choice > 0 && question.ballot(self) == null) {
                ballots.add(signed(question.id(), choice));
            }
        }
        hasToRepeat = !ballots.isEmpty() && !isCast(ballots);
    }

    /** Answers a question, once and for all. The ballot is on disk before it is sent. */
    VoteOutcome vote(Hash id, int choice) {
        OpenQuestion question = questions.get(id);
        if (question == null) {
            return VoteOutcome.NO_SUCH_QUESTION;
        }
        if (!question.hasChoice(choice)) {
            return VoteOutcome.NO_SUCH_CHOICE;
        }
        Ballot counted = question.ballot(self);
        int before = counted == null ? answers.choice(id) : counted.choice();
        if (before > 0 && before != choice) {
            return VoteOutcome.ANSWERED;
        }
        return counted != null || isCast(List.of(signed(id, choice))) ? VoteOutcome.CAST : VoteOutcome.NOT_SAVED;
    }

    private Ballot signed(Hash question, int choice) {
        Hash subject = Ballot.subject(epoch, question, choice, local.tools().hasher());
        return new Ballot(epoch.number(), self, question, choice, own.sign(subject));
    }

    /** Keeps ballots, and then sends them. Returns whether that was possible. */
    private boolean isCast(List<Ballot> ballots) {
        if (!answers.keep(ballots)) {
            return false;
        }
        for (Ballot ballot : ballots) {
            OpenQuestion question = questions.get(ballot.question());
            if (question != null) {
                question.add(ballot);
            }
            local.observe(new DecisionEvent.Voted(ballot.question(), ballot.choice()));
            sending.accept(ballot);
        }
        return true;
    }

    /** Takes a ballot that another agent brought. Returns whether it is new and genuine. */
    boolean take(Ballot ballot, long sender) {
        OpenQuestion question = questions.get(ballot.question());
        if (question == null || question.knows(ballot)) {
            return false;
        }
        if (!question.hasChoice(ballot.choice())) {
            local.observe(new DecisionEvent.Refused(sender, DecisionEvent.Reason.MALFORMED));
            return false;
        }
        Hash subject = Ballot.subject(
                epoch, ballot.question(), ballot.choice(), local.tools().hasher());
        if (!signatures.isBy(ballot.voter(), subject, ballot.signature(), sender)) {
            return false;
        }
        taken++;
        if (ballot.voter() == self && answers.choice(ballot.question()) == 0) {
            // signed before this agent was restored from a backup; it must repeat the answer in later epochs
            boolean _ = answers.keep(List.of(ballot));
        }
        Ballot before = question.add(ballot);
        if (before != null) {
            accusing.accept(new Content.OfBallot(before), new Content.OfBallot(ballot));
        }
        return true;
    }
}
