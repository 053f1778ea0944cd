package io.murmur.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.BlockChoice;
import io.murmur.voting.agreement.Phase;
import io.murmur.voting.agreement.Vote;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.proof.CertificateCheck;
import io.murmur.voting.proof.DecisionCodec.Content;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.EquivocationProof;
import io.murmur.voting.proof.Evidence;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An equivocating voter is detected and barred, and the others continue. */
class EquivocationScenarioTest {
    private static final int VOTERS = 7;
    private static final int BYZANTINE = 6;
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
                    voter == BYZANTINE ? 0 : 1,
                    epoch.voters().get(swarm.voter(voter)).weight(),
                    "voter " + voter);
        }
    }

    private static void sendConflictingBallots(DecidingSwarm swarm, Hash question) {
        for (int voter = 0; voter < BYZANTINE; voter++) {
            int choice = voter % 2 == 0 ? ACCEPT : REJECT;
            swarm.send(BYZANTINE, voter, new Content.OfBallot(swarm.ballot(BYZANTINE, question, choice)));
        }
    }

    /** The voters detect the conflicting ballots when they tally them. */
    private static Hash equivocate(DecidingSwarm swarm) {
        Hash question = swarm.ask(0, "roll out v2", 60);
        swarm.run(1);
        sendConflictingBallots(swarm, question);
        for (int voter = 0; voter < 5; voter++) {
            assertEquals(VoteOutcome.CAST, swarm.vote(voter, question, ACCEPT));
        }
        return question;
    }

    @Test
    void conflictingBallotsBarAVoter() {
        DecidingSwarm swarm = new DecidingSwarm(9, VOTERS, 1);
        Hash question = equivocate(swarm);
        assertBarred(swarm);
        assertTrue(swarm.decide(question, 20));
        assertEquals(0, swarm.result(0, question).answer(swarm.voter(BYZANTINE)));
    }

    @Test
    void conflictingPrevotesBarAVoter() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 2);
        for (long block = 1; block <= 2; block++) {
            BlockChoice choice = new BlockChoice(Hash.of(block, 0, 0, 0), -1);
            Vote vote = new Vote(0, 0, swarm.voter(BYZANTINE), Phase.PREVOTE, choice, Bytes.NONE);
            Vote signed = vote.signed(
                    swarm.signature(BYZANTINE, vote.subject(swarm.epoch().hash(), hasher)));
            swarm.send(BYZANTINE, 0, new Content.OfAgreement(0, signed));
        }
        assertBarred(swarm);
    }

    @Test
    void aNewAgentLearnsThatAVoterIsBarred() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 3);
        Hash _ = equivocate(swarm);
        assertBarred(swarm);
        swarm.join();
        assertBarred(swarm);
    }

    @Test
    void aVoterStaysBarredAfterAllAgentsRestart() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 4);
        Hash _ = equivocate(swarm);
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
    void aThirdPartyCanVerifyTheEvidenceAndTheNewWeights() {
        DecidingSwarm swarm = new DecidingSwarm(VOTERS, VOTERS, 5);
        Hash _ = equivocate(swarm);
        assertBarred(swarm);
        assertTrue(
                swarm.swarm().until(() -> !swarm.decisions(0).view().evidence().isEmpty(), 10 * Swarm.SECOND));
        DecisionView view = swarm.decisions(0).view();
        EpochTrail trail = Objects.requireNonNull(view.trail(1));
        assertEquals(1, trail.links().size());
        EpochTrail read = EpochTrail.read(trail.encode(), hasher);
        assertEquals(trail, read);
        CertificateCheck check = new CertificateCheck(swarm.signatures(), hasher);
        assertNull(check.verify(trail, DecidingSwarm.AUTHORITY));

        Evidence evidence = Objects.requireNonNull(view.evidence().get(DecidingSwarm.key(BYZANTINE)));
        EquivocationProof proof = new EquivocationProof(Objects.requireNonNull(view.trail(0)), evidence);
        assertNull(proof.verify(DecidingSwarm.AUTHORITY, swarm.signatures(), hasher));
        assertEquals(DecidingSwarm.key(BYZANTINE), proof.key());
        assertEquals(proof, EquivocationProof.read(proof.encode(), hasher));
    }
}
