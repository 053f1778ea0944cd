package io.murmur.hierarchical.query.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.gather.question.AggregateQuery;
import io.murmur.hierarchical.query.gather.question.BestQuery;
import io.murmur.hierarchical.query.gather.question.Criteria;
import io.murmur.hierarchical.query.gather.question.ForgetQuery;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.ServiceQuery;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.hierarchical.query.gather.question.UnitQuery;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.choice.Criterion;
import io.murmur.protocol.choice.SelectionRequest;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Every message round-trips, the encoding is stable, and other input is rejected without an exception. */
class GatherCodecProperties {
    private static final MemberFilter FILTER =
            new MemberFilter(new Zone("eu"), Where.parseAll("a!=b"), "n", List.of(7L), true);

    @Provide
    Arbitrary<GatherMessage> messages() {
        Arbitrary<GatherQuery<?>> queries = Arbitraries.of(
                new MemberQuery(FILTER, -5, 20),
                new BestQuery(
                        FILTER, Criteria.parse("latency,disk:2:low,heat:90..-4").request(5, true, "task")),
                new BestQuery(FILTER, new SelectionRequest(5, Map.of(Criterion.LOAD, 3), true, "task")),
                new TallyQuery(FILTER, TallyQuery.By.KEYS),
                new HolderQuery(Hash.of(1, 2, 3, 4), 9),
                new AggregateQuery(new Definition("disk/é", Shape.top(3), true), -2),
                new UnitQuery(-3),
                new ServiceQuery("a", 5, -7),
                new ForgetQuery(-1));
        Arbitrary<Subtree> shares =
                Arbitraries.of(Subtree.SWARM, new Subtree(0, 3, List.of()), new Subtree(2, -3, List.of(1L, -1L)));
        Arbitrary<Long> numbers = Arbitraries.longs();
        return Arbitraries.oneOf(
                Combinators.combine(numbers, shares, numbers, queries)
                        .as((number, share, received, query) ->
                                new GatherMessage.Request(number, share, 5_000, 992, received, query)),
                Combinators.combine(numbers, Arbitraries.of(GatherMessage.Stage.class))
                        .as(GatherMessage.Progress::new),
                Combinators.combine(numbers, Arbitraries.integers().between(0, GatherMessage.PARTS_MAX - 1))
                        .as((number, index) -> new GatherMessage.Part(
                                number, index, GatherMessage.PARTS_MAX, Bytes.of(new byte[index]))));
    }

    @Property
    void readsWhatWasWrittenAndNoPrefixOfIt(@ForAll("messages") GatherMessage message) {
        Bytes bytes = GatherCodec.write(message);
        assertEquals(message, GatherCodec.read(bytes));
        for (int length = 0; length < bytes.length(); length++) {
            assertNull(GatherCodec.read(bytes.part(0, length)));
        }
    }

    @Property
    void aChangedByteGivesAnotherMessageOrNone(@ForAll("messages") GatherMessage message, @ForAll byte change) {
        for (int at = 0; at < GatherCodec.write(message).length(); at++) {
            byte[] bytes = GatherCodec.write(message).toArray();
            bytes[at] ^= (byte) (change | 1);
            assertNotEquals(message, GatherCodec.read(Bytes.of(bytes)));
        }
    }

    @Example
    void constantsKeepTheirCodes() {
        assertEquals("[WORKING, REFUSED, BUSY]", Arrays.toString(GatherMessage.Stage.values()));
        assertEquals("[ALIVE, SUSPECT, DEAD, LEFT]", Arrays.toString(Status.values()));
        assertEquals("[LOAD, LATENCY]", Arrays.toString(Criterion.values()));
        assertEquals(
                List.of(TallyQuery.By.STATUS, TallyQuery.By.KEYS),
                List.of(TallyQuery.By.values()).subList(0, 2));
    }
}
