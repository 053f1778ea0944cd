package io.murmur.voting.census;

import static io.murmur.voting.census.CensusSwarm.ASKER;
import static java.util.stream.IntStream.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.census.CensusMessage.Ballot;
import io.murmur.voting.census.CensusMessage.Receipt;
import io.murmur.voting.census.CensusMessage.Sum;
import io.murmur.voting.census.proof.AggregateScheme;
import io.murmur.voting.census.proof.CensusQuestion;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CensusLiarsScenarioTest {
    private static final Bytes FORGED = TestRoll.key(7, AggregateScheme.SUM_BYTES);

    private static Hash subject(Hash id, int choice) {
        return CensusQuestion.subject(id, choice, new Hasher());
    }

    /** Forges ballots and sums. */
    private static CensusMessage forge(CensusMessage message) {
        return switch (message) {
            case Ballot ballot -> new Ballot(ballot.census(), ballot.choice(), ballot.place(), FORGED);
            case Sum sum -> new Sum(sum.census(), sum.choice(), sum.places(), FORGED);
            default -> message;
        };
    }

    private static int firstCollector(CensusSwarm flat, Hash id) {
        long first = Cohort.collectors(
                        id, flat.swarm.agent(0).roster(), flat.swarm.agent(0).id())
                .getFirst()
                .id();
        return range(0, flat.swarm.size())
                .filter(agent -> Swarm.member(agent).id() == first)
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void everyHonestBallotIsCountedThoughAThirdForgesAndDatagramsAreLost(long seed) {
        CensusSwarm flat = new CensusSwarm(16, seed);
        Hash id = flat.open(300);
        flat.lie(agent -> agent > 10, CensusLiarsScenarioTest::forge);
        flat.swarm.network().loss(0.1);

        flat.vote(range(11, 16), id, 1);
        flat.vote(range(0, 11), id, 1);

        assertTrue(range(0, 11).allMatch(flat.awaitCertificate(id, 60).places()::get));
    }

    @Test
    void aVoterAmongLiarsCollectsForItself() {
        CensusSwarm flat = new CensusSwarm(100, 1);
        Hash id = flat.open(300);
        List<Member> order = Cohort.collectors(
                id, flat.swarm.agent(0).roster(), flat.swarm.agent(0).id());
        int voter = range(1, 100)
                .filter(agent -> order.indexOf(Swarm.member(agent)) > 60)
                .findFirst()
                .orElseThrow();
        flat.lie(agent -> agent != ASKER, message -> message instanceof Sum ? message : null);

        flat.vote(range(voter, voter + 1), id, 1);

        flat.await(6, () -> flat.view(voter, id).counted());
    }

    /** The network plays a flooded asker: it drops the first sums, and then serves only the lowest rank. */
    @Test
    void aVoterReturnsToItsFirstCollector() {
        CensusSwarm flat = new CensusSwarm(100, 1);
        Hash id = flat.open(300);
        int first = firstCollector(flat, id);
        int voter = first % 99 + 1;
        flat.lie(_ -> true, message -> message instanceof Sum ? null : message);
        flat.vote(range(voter, voter + 1), id, 1);
        flat.swarm.run(2 * Swarm.SECOND);
        assertFalse(flat.view(voter, id).counted());

        flat.lie(agent -> agent != first, message -> message instanceof Sum ? null : message);
        flat.await(2, () -> flat.view(voter, id).counted());
    }

    @Test
    void aForgedReceiptDoesNotStopAVoter() {
        CensusSwarm flat = new CensusSwarm(9, 1);
        Hash id = flat.open(60);
        int liar = firstCollector(flat, id);
        int voter = liar % 8 + 1;
        flat.lie(agent -> agent == liar, _ -> null);
        flat.vote(range(voter, voter + 1), id, 1);
        flat.swarm.run(Swarm.SECOND / 2);
        long attempt = Swarm.START_NANOS / Swarm.MILLI;

        flat.inject(liar, voter, new Receipt(id, attempt, Places.of(range(0, 9)), Places.NONE, TestRoll.key(7, 64)));
        flat.swarm.run(Swarm.MILLI);

        assertFalse(flat.view(voter, id).counted());
        assertEquals(
                List.of(new CensusEvent.Rejected(Swarm.member(liar).id(), CensusEvent.Reason.SIGNATURE)),
                flat.swarm.history().events(CensusEvent.Rejected.class).toList());
    }

    @Test
    void aSumThatOverlapsCountedPlacesIsRepeatedWithoutThemInTheSameTurn() {
        CensusSwarm flat = new CensusSwarm(9, 1);
        Hash id = flat.open(60);
        flat.inject(8, ASKER, new Sum(id, 1, Places.of(range(2, 4)), TestRoll.sum(range(2, 4), subject(id, 1))));

        flat.vote(range(0, 7), id, 1);
        flat.swarm.run(Swarm.SECOND / 2);

        assertEquals(7, flat.awaitCertificate(id, 0).weight(flat.roll));
    }

    @Test
    void aPlaceCountsOnceWhateverItSigns() {
        CensusSwarm flat = new CensusSwarm(9, 1);
        Hash id = flat.open(60);
        for (int choice : new int[] {1, 1, 2}) {
            flat.inject(
                    8,
                    ASKER,
                    new Sum(id, choice, Places.of(range(6, 9)), TestRoll.sum(range(6, 9), subject(id, choice))));
        }
        flat.inject(8, ASKER, new Sum(id, 1, Places.of(range(9, 10)), TestRoll.sum(range(9, 10), subject(id, 1))));
        flat.inject(8, ASKER, new Sum(id, 0, Places.of(range(1, 2)), TestRoll.sum(range(1, 2), subject(id, 0))));

        flat.swarm.run(Swarm.SECOND);

        assertEquals(List.of(3L, 0L, 0L), flat.view(ASKER, id).result().weights());
    }

    @Test
    void aCollectorOfTheLowestRankLosesItsPriorityByFloodingOrForging() {
        List<Long> ranked = LongStream.rangeClosed(1, 100)
                .boxed()
                .sorted(Comparator.comparingDouble(agent -> Cohort.rank(Hash.ZERO, agent)))
                .toList();
        Sum sum = new Sum(Hash.ZERO, 1, Places.NONE, FORGED);
        SumQueue queue = new SumQueue(Hash.ZERO, 1_000_000);
        queue.onForged(ranked.get(0));
        queue.add(sum, ranked.get(0), Swarm.address(0));
        range(0, 1_000).forEach(_ -> queue.add(sum, ranked.get(1), Swarm.address(1)));

        queue.add(sum, ranked.get(10), Swarm.address(10));

        List<Long> served =
                range(0, 16).mapToObj(_ -> queue.removeFirst().collector()).toList();
        assertTrue(served.contains(ranked.get(10)));
        assertFalse(served.contains(ranked.get(0)));
    }

    @Test
    @Tag("slow")
    void aFloodOfForgedSumsCostsTheAskerTimeButDoesNotDelayHonestOnes() {
        CensusSwarm flat = new CensusSwarm(9, 1);
        Hash id = flat.open(60);
        int liar = firstCollector(flat, id) == 8 ? 7 : 8;
        range(0, 2 * SumQueue.SIZE_MAX)
                .forEach(_ -> flat.inject(liar, ASKER, new Sum(id, 1, Places.of(range(0, 9)), FORGED)));

        flat.vote(range(0, 7), id, 1);

        flat.awaitCertificate(id, 1);
        long verified = flat.swarm
                .history()
                .events(CensusEvent.Rejected.class)
                .filter(event -> event.reason() == CensusEvent.Reason.SIGNATURE)
                .count();
        assertTrue(verified > 0 && verified < 600, verified + " checks of 1.3 ms in at most a second");
    }
}
