package io.murmur.voting.census;

import static io.murmur.voting.census.CensusSwarm.ASKER;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.testing.Swarm;
import io.murmur.voting.census.CensusResult.Stage;
import io.murmur.voting.census.proof.CensusCertificate;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Question;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CensusScenarioTest {
    private final CensusSwarm flat = new CensusSwarm(9, 1);

    @Test
    void aQuorumYieldsACertificateAndAllAgentsThenFallSilent() {
        Hash id = flat.open(60);
        assertEquals(9, flat.swarm.history().events(CensusEvent.Asked.class).count());
        flat.vote(range(0, 7), id, 2);

        CensusCertificate certificate = flat.awaitCertificate(id, 1);

        assertEquals(2, certificate.choice());
        assertEquals(
                range(0, 7).boxed().toList(),
                certificate.places().stream().boxed().toList());
        flat.await(
                5, () -> flat.swarm.history().events(CensusEvent.Closed.class).count() == 9);
        assertEquals(
                new CensusResult(Stage.CERTIFIED, 7, List.of(0L, 7L, 0L)),
                flat.view(8, id).result());
        assertEquals(VoteOutcome.NO_SUCH_QUESTION, flat.vote(8, id, 1));
        flat.swarm.history().clear();
        flat.swarm.run(90 * Swarm.SECOND);
        assertEquals(List.of(), flat.sent());
    }

    @Test
    void aRequestWritesItsEntryWithoutATimer() {
        Hash id = assertInstanceOf(AskOutcome.Opened.class, flat.ask(flat.question(60)))
                .census();
        flat.swarm.act(ASKER, Agent::runPending);
        long opened = flat.swarm.agent(ASKER).state().lastVersion();
        assertEquals(1, flat.swarm.agent(ASKER).state().size());

        flat.call(ASKER, censuses -> censuses.cancel(flat.swarm.nowNanos(), id));
        flat.swarm.act(ASKER, Agent::runPending);
        assertTrue(flat.swarm.agent(ASKER).state().lastVersion() > opened);
    }

    @Test
    void exactlyTwoThirdsAreNoQuorumAndTheResultSaysWhatIsMissing() {
        Hash id = flat.open(10);
        flat.vote(range(0, 6), id, 1);
        flat.await(1, () -> range(0, 6).allMatch(agent -> flat.view(agent, id).counted()));
        flat.swarm.history().clear();

        CensusResult result = flat.awaitResult(id, 12);

        assertEquals(new CensusResult(Stage.EXPIRED, 6, List.of(6L, 0L, 0L)), result);
        assertEquals(3, result.missing(flat.roll.header()));
        assertNull(flat.censuses(ASKER).certificate(id));
        assertEquals(List.of(), flat.sent(), "a voter with a receipt does not retry");
        flat.await(2, () -> flat.view(8, id).result().equals(result));
    }

    @Test
    void aCensusClosesAsSoonAsNoChoiceCanWin() {
        Hash id = flat.open(600);
        flat.vote(range(0, 3), id, 1);
        flat.vote(range(3, 5), id, 2);
        flat.swarm.run(2 * Swarm.SECOND);
        assertEquals(
                new CensusResult(Stage.OPEN, 5, List.of(3L, 2L, 0L)),
                flat.view(ASKER, id).result());

        flat.vote(range(5, 6), id, 3);

        assertEquals(Stage.SPLIT, flat.awaitResult(id, 1).stage());
    }

    @Test
    void weightsCountAndAnAgentOutsideTheRollCannotVote() {
        CensusSwarm weighted = new CensusSwarm(5, new TestRoll(1, 7, 1, 1), 2);
        Hash id = weighted.open(60);

        assertEquals(VoteOutcome.NOT_A_VOTER, weighted.vote(4, id, 1));
        weighted.vote(range(1, 2), id, 1);

        assertEquals(7, weighted.awaitCertificate(id, 1).weight(weighted.roll));
    }

    @Test
    void aChoiceIsDurableBeforeItIsSentAndCannotChange() {
        Hash id = flat.open(60);
        flat.swarm.history().clear();
        flat.host(3).isFull = true;
        assertEquals(VoteOutcome.NOT_SAVED, flat.vote(3, id, 1));
        assertEquals(VoteOutcome.NO_SUCH_CHOICE, flat.vote(3, id, 4));
        flat.swarm.run(2 * Swarm.SECOND);
        assertEquals(List.of(), flat.sent());

        flat.host(3).isFull = false;
        flat.vote(range(3, 4), id, 2);
        flat.restart(3);

        assertEquals(VoteOutcome.ANSWERED, flat.vote(3, id, 1));
        flat.await(10, () -> flat.view(ASKER, id).result().weights().equals(List.of(0L, 1L, 0L)));
    }

    @Test
    void anAskerThatRestartsCountsAgainAndKeepsItsCertificate() {
        Hash id = flat.open(60);
        flat.vote(range(0, 6), id, 1);
        flat.await(1, () -> range(0, 6).allMatch(agent -> flat.view(agent, id).counted()));

        flat.restart(ASKER);
        flat.vote(range(6, 7), id, 1);
        CensusCertificate certificate = flat.awaitCertificate(id, 10);
        flat.restart(ASKER);

        assertEquals(certificate, flat.censuses(ASKER).certificate(id));
    }

    @Test
    void aResultIsPublishedOnlyOnceItsCertificateIsDurable() {
        Hash id = flat.open(60);
        flat.host(ASKER).isFull = true;
        flat.vote(range(1, 9), id, 1);
        flat.swarm.run(5 * Swarm.SECOND);
        assertTrue(range(0, 9).allMatch(agent -> flat.view(agent, id).result().isOpen()));

        flat.host(ASKER).isFull = false;

        assertEquals(8, flat.awaitCertificate(id, 2).weight(flat.roll));
    }

    @Test
    void aSlowDiskDelaysACensusAndLeavesNoneThatWasGivenUp() {
        flat.host(ASKER).isSlow = true;
        Question question = flat.question(60);
        assertEquals(AskOutcome.Declined.NOT_SAVED, flat.ask(question));
        flat.swarm.run(3 * Swarm.SECOND);
        assertEquals(Map.of(), flat.host(ASKER).disk);

        Function<Censuses, AskOutcome> ask =
                own -> own.ask(flat.swarm.nowNanos(), flat.roll.header().root(), question, 7);
        assertEquals(AskOutcome.Declined.NOT_SAVED, flat.call(ASKER, ask));
        flat.swarm.run(Swarm.SECOND);
        Hash id =
                assertInstanceOf(AskOutcome.Opened.class, flat.call(ASKER, ask)).census();
        assertEquals(new AskOutcome.Opened(id), flat.call(ASKER, ask));
        flat.await(10, () -> range(0, 9).allMatch(agent -> flat.shows(agent, id, CensusView::hasPlace)));
        flat.restart(ASKER);
        flat.vote(range(1, 9), id, 1);

        flat.awaitCertificate(id, 10);
    }

    @Test
    void votersStopAfterTheDeadlineIfTheAskerIsGone() {
        Hash id = flat.open(10);
        flat.swarm.crash(ASKER);
        flat.vote(range(1, 9), id, 1);

        flat.await(
                15,
                () -> range(1, 9)
                        .allMatch(agent -> flat.view(agent, id).result().stage() == Stage.EXPIRED));

        flat.swarm.history().clear();
        flat.swarm.run(60 * Swarm.SECOND);
        assertEquals(List.of(), flat.sent());
    }

    @Test
    void aQuestionBeyondALimitIsDeclinedAndChangesNothing() {
        Question valid = flat.question(60);
        assertEquals(
                AskOutcome.Declined.NO_ROLL,
                flat.call(ASKER, own -> own.ask(flat.swarm.nowNanos(), Hash.ZERO, valid, 1)));
        for (Question invalid : List.of(
                flat.question(0),
                flat.question(31 * 86_400),
                new Question("?", List.of("yes"), valid.endMillis()),
                new Question("x".repeat(4_097), Question.YES_OR_NO, valid.endMillis()))) {
            assertEquals(AskOutcome.Declined.INVALID_QUESTION, flat.ask(invalid));
        }
        assertEquals(Map.of(), flat.host(ASKER).disk);

        range(0, Censuses.OPEN_PER_ASKER).forEach(_ -> flat.open(60));

        assertEquals(AskOutcome.Declined.TOO_MANY, flat.ask(valid));
    }

    @Test
    void theLongestQuestionReachesAllAgents() {
        List<String> choices =
                range(10, 25).mapToObj(number -> "c".repeat(126) + number).toList();
        Question longest =
                new Question("\u00e9".repeat(2_048), choices, flat.question(60).endMillis());
        Hash id = assertInstanceOf(AskOutcome.Opened.class, flat.ask(longest)).census();
        flat.await(10, () -> range(0, 9).allMatch(agent -> flat.shows(agent, id, CensusView::hasPlace)));

        flat.vote(range(0, 9), id, 15);

        assertEquals(longest, flat.awaitCertificate(id, 2).question().question());
    }

    @Test
    void recordsAndEntriesStayBoundedOverManyCensuses() {
        CensusSwarm pair = new CensusSwarm(2, 3);
        for (int i = 0; i < 100; i++) {
            Hash id = pair.open(60);
            pair.vote(range(1, 2), id, 1);
            long version = pair.censuses(1).version();
            boolean cancelled =
                    pair.call(ASKER, own -> own.cancel(pair.swarm.nowNanos(), id)) != Censuses.Cancellation.REFUSED;
            assertTrue(cancelled);
            pair.await(5, () -> pair.view(1, id).result().stage() == Stage.CANCELLED);
            assertNotEquals(version, pair.censuses(1).version());
        }
        assertEquals(17, pair.host(ASKER).disk.size());
        assertEquals(
                17,
                pair.swarm.agent(1).state().size() - pair.swarm.agent(1).state().tombstones());
        assertEquals(64, pair.censuses(1).view().size());

        range(0, 2).forEach(agent -> pair.swarm.clock(agent, 2 * 86_400 * Swarm.SECOND));
        long endMillis = pair.question(2 * 86_400 + 60).endMillis();
        Hash id = assertInstanceOf(AskOutcome.Opened.class, pair.ask(new Question("?", Question.YES_OR_NO, endMillis)))
                .census();
        pair.await(10, () -> pair.shows(1, id, CensusView::hasPlace));
        pair.vote(range(1, 2), id, 1);
        assertEquals(1, pair.host(1).disk.size(), "expired choices are deleted");
    }

    @Test
    void aLargeFlatSwarmDividesIntoCohortsWithOneCollectorEach() {
        Roster roster = Roster.of(range(0, 1_000).mapToObj(Swarm::member).toList());
        Set<Long> first = new HashSet<>();
        roster.forEach(voter -> {
            List<Member> cohort = Cohort.collectors(Hash.ZERO, roster, voter.id());
            assertTrue(cohort.contains(voter) && cohort.size() <= 160);
            assertTrue(cohort.stream().allMatch(collector -> Cohort.admits(roster, collector.id(), voter.id())));
            first.add(cohort.getFirst().id());
        });
        assertEquals(8, first.size());
    }
}
