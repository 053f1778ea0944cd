package io.murmur.hierarchical.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.voting.agreement.BlockChoice;
import io.murmur.hierarchical.voting.agreement.Phase;
import io.murmur.hierarchical.voting.agreement.Vote;
import io.murmur.hierarchical.voting.chain.DecisionView;
import io.murmur.hierarchical.voting.chain.VoteOutcome;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.proof.CertificateCheck;
import io.murmur.hierarchical.voting.proof.DecisionCodec.Content;
import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.hierarchical.voting.proof.ProvenLie;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A voter that signs two things is found out, loses its vote, and the others go on. */
class AccusationScenarioTest {
    private static final int VOTERS = 7;
    private static final int LIAR = 6;
    private static final int ACCEPT = 1;
    private static final int REJECT = 2;

    private final Hasher hasher = new Hasher();

    private static void assertBarred(DecidingSwarm swarm) {
        assertTrue(
                swarm.swarm()
                        .until(
                                () -> IntStream.range(0, swarm.swarm().size())
                                        .filter(swarm.swarm()::runs)
                                        .allMatch(agent -> swarm.epoch(agent) == 1),
                                30 * Swarm.SECOND),
                "not all agents know the next epoch");
        Epoch epoch = swarm.epoch();
        for (int voter = 0; voter < VOTERS; voter++) {
            assertEquals(
                    voter == LIAR ? 0 : 1,
                    epoch.voters().get(swarm.voter(voter)).weight(),
                    "voter " + voter);
        }
    }

    private static void liesAbout(DecidingSwarm swarm, Hash question) {
        for (int voter = 0; voter < LIAR; voter++) {
            int choice = voter % 2 == 0 ? ACCEPT : REJECT;
            swarm.tell(LIAR, voter, new Content.OfBallot(swarm.ballot(LIAR, question, choice)));
        }
    }

    /** Voters find out that they heard different answers when they count them. */
    private static Hash lie(DecidingSwarm swarm) {
        Hash question = swarm.ask(0, "roll out v2", 60);
        swarm.run(1);
        liesAbout(swarm, question);
        for (int voter = 0; voter < 5; voter++) {
            assertEquals(VoteOutcome.CAST, swarm.vote(voter, question, ACCEPT));
        }
        return question;
    }

    @Test
    void twoAnswersCostAVoterItsVote() {
        DecidingSwarm swarm = new DecidingSwarm(9, VOTERS, 1);
        Hash question = lie(swarm);
        assertBarred(swarm);
        assertTrue(swarm.decide(question, 20));
        assertEquals(0, swarm.result(0, question).answer(swarm.voter(LIAR)));
    }

    @Test
    void twoVotesInOneRoundCostAVoterItsVote() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 2);
        for (long block = 1; block <= 2; block++) {
            BlockChoice choice = new BlockChoice(Hash.of(block, 0, 0, 0), -1);
            Vote vote = new Vote(0, 0, swarm.voter(LIAR), Phase.PREVOTE, choice, Bytes.NONE);
            Vote signed =
                    vote.signed(swarm.signature(LIAR, vote.subject(swarm.epoch().hash(), hasher)));
            swarm.tell(LIAR, 0, new Content.OfAgreement(0, signed));
        }
        assertBarred(swarm);
    }

    @Test
    void oneThatJoinsLaterLearnsWhoHasAVote() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 3);
        Hash _ = lie(swarm);
        assertBarred(swarm);
        swarm.join();
        assertBarred(swarm);
    }

    @Test
    void allRememberItThroughACrash() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 4);
        Hash _ = lie(swarm);
        assertBarred(swarm);
        for (int agent = 0; agent < VOTERS; agent++) {
            swarm.swarm().crash(agent);
        }
        for (int agent = 0; agent < VOTERS; agent++) {
            swarm.swarm().resume(agent, 1, 0);
        }
        swarm.run(5);
        assertBarred(swarm);
    }

    @Test
    void aStrangerFollowsTheVotersToTheirNewWeights() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 5);
        Hash _ = lie(swarm);
        assertBarred(swarm);
        DecisionView view = swarm.decisions(0).view();
        EpochTrail trail = Objects.requireNonNull(view.trail(1));
        assertEquals(1, trail.links().size());
        EpochTrail read = EpochTrail.read(trail.encode(), hasher);
        assertEquals(trail, read);
        CertificateCheck check = new CertificateCheck(swarm.signatures(), hasher);
        assertNull(check.refusal(trail, DecidingSwarm.AUTHORITY));

        Evidence evidence = Objects.requireNonNull(view.evidence().get(DecidingSwarm.key(LIAR)));
        ProvenLie lie = new ProvenLie(Objects.requireNonNull(view.trail(0)), evidence);
        assertNull(lie.refusal(DecidingSwarm.AUTHORITY, swarm.signatures(), hasher));
        assertEquals(DecidingSwarm.key(LIAR), lie.key());
        assertEquals(lie, ProvenLie.read(lie.encode(), hasher));
    }
}
