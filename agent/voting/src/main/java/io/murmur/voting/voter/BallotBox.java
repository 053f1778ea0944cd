package io.murmur.voting.voter;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.OpenQuestion;
import io.murmur.voting.chain.Questions;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.DecisionCodec.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Casts this voter's ballots and verifies those of other voters, for one epoch. */
final class BallotBox {
    private final AgentContext local;
    private final IdentitySigner own;
    private final VoterSignatures signatures;
    private final Epoch epoch;
    private final Questions questions;
    private final int self;
    private final OwnBallots ownBallots;
    private final Consumer<Ballot> broadcast;
    private final BiConsumer<Content, Content> onEquivocation;
    private long received;

    /** Whether choices from an earlier epoch may still need a ballot in this one. */
    private boolean needsRecast;

    /**
     * Creates the ballot box of one voter.
     *
     * @param self the voter's index
     * @param ownBallots the ballots that it has signed so far
     * @param broadcast broadcasts a ballot to the other voters
     * @param onEquivocation receives two conflicting ballots of one voter
     */
    BallotBox(
            AgentContext local,
            IdentitySigner own,
            VoterSignatures signatures,
            Epoch epoch,
            Questions questions,
            int self,
            OwnBallots ownBallots,
            Consumer<Ballot> broadcast,
            BiConsumer<Content, Content> onEquivocation) {
        this.local = local;
        this.own = own;
        this.signatures = signatures;
        this.epoch = epoch;
        this.questions = questions;
        this.self = self;
        this.ownBallots = ownBallots;
        this.broadcast = broadcast;
        this.onEquivocation = onEquivocation;
    }

    /** Returns the number of ballots accepted from other agents. */
    long received() {
        return received;
    }

    /** Handles a new question, which this voter may have answered before a restart. */
    void onQuestion(OpenQuestion question) {
        Ballot before = ownBallots.of(question.id(), epoch.number(), self);
        if (before != null) {
            question.add(before);
        } else if (ownBallots.choice(question.id()) > 0) {
            needsRecast = true;
        }
    }

    /** Requests new ballots for earlier choices, since ballots of the previous epoch no longer count. */
    void recastBallots() {
        needsRecast = true;
    }

    /** Casts the choices of an earlier epoch again, if needed. After a failed write, the next call retries. */
    void recast() {
        if (!needsRecast) {
            return;
        }
        List<Ballot> ballots = new ArrayList<>();
        for (OpenQuestion question : questions.all()) {
            int choice = ownBallots.choice(question.id());
            if (choice > 0 && question.ballot(self) == null) {
                ballots.add(signed(question.id(), choice));
            }
        }
        needsRecast = !ballots.isEmpty() && !tryCast(ballots);
    }

    /** Casts an irrevocable ballot. It is persisted before it is sent. */
    VoteOutcome vote(Hash id, int choice) {
        OpenQuestion question = questions.get(id);
        if (question == null) {
            return VoteOutcome.NO_SUCH_QUESTION;
        }
        if (!question.hasChoice(choice)) {
            return VoteOutcome.NO_SUCH_CHOICE;
        }
        Ballot counted = question.ballot(self);
        int before = counted == null ? ownBallots.choice(id) : counted.choice();
        if (before > 0 && before != choice) {
            return VoteOutcome.ANSWERED;
        }
        return counted != null || tryCast(List.of(signed(id, choice))) ? VoteOutcome.CAST : VoteOutcome.NOT_SAVED;
    }

    private Ballot signed(Hash question, int choice) {
        Hash subject = Ballot.subject(epoch, question, choice, local.tools().hasher());
        return new Ballot(epoch.number(), self, question, choice, own.sign(subject));
    }

    /** Persists ballots, then broadcasts them. Returns false if the write failed. */
    private boolean tryCast(List<Ballot> ballots) {
        if (!ownBallots.persist(ballots)) {
            return false;
        }
        for (Ballot ballot : ballots) {
            OpenQuestion question = questions.get(ballot.question());
            if (question != null) {
                question.add(ballot);
            }
            local.observe(new DecisionEvent.Voted(ballot.question(), ballot.choice()));
            broadcast.accept(ballot);
        }
        return true;
    }

    /** Handles a received ballot. Returns whether it is new and valid. */
    boolean onBallot(Ballot ballot, long sender) {
        OpenQuestion question = questions.get(ballot.question());
        if (question == null || question.knows(ballot)) {
            return false;
        }
        if (!question.hasChoice(ballot.choice())) {
            local.observe(new DecisionEvent.Rejected(sender, DecisionEvent.Reason.MALFORMED));
            return false;
        }
        Hash subject = Ballot.subject(
                epoch, ballot.question(), ballot.choice(), local.tools().hasher());
        if (!signatures.verify(ballot.voter(), subject, ballot.signature(), sender)) {
            return false;
        }
        received++;
        if (ballot.voter() == self && ownBallots.choice(ballot.question()) == 0) {
            // signed before this agent was restored from a backup; later epochs must repeat the choice
            boolean _ = ownBallots.persist(List.of(ballot));
        }
        Ballot before = question.add(ballot);
        if (before != null) {
            onEquivocation.accept(new Content.OfBallot(before), new Content.OfBallot(ballot));
        }
        return true;
    }
}
