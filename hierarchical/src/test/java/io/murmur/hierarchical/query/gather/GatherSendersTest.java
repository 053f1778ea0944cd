package io.murmur.hierarchical.query.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.HolderQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member can answer only for the share that it was sent, and cannot use up the others' gathers. */
class GatherSendersTest {
    private static final int SIZE = 16;
    private static final MemberFilter LIVE = MemberFilter.live(Zone.NONE, List.of());

    private final GrownTree tree = new GrownTree(SIZE, 8, 1).settle();
    private final int top = tree.leading(2).getFirst();
    private final int liar = tree.leading(0).getLast();

    private void request(int from, long number, Subtree share, GatherQuery<?> query) {
        tree.inject(
                from,
                top,
                GatherCodec.write(new GatherMessage.Request(number, share, 1_000, Gather.ANSWER_BYTES, 0, query)));
    }

    private long busy() {
        return tree.sent(top, liar, Family.GATHER).stream()
                .filter(body -> GatherCodec.read(body) instanceof GatherMessage.Progress(var _, var stage)
                        && stage == GatherMessage.Stage.BUSY)
                .count();
    }

    @Test
    void aFloodOfRequestsLeavesRoomForTheOthers() {
        tree.swarm.history().clear();
        for (int i = 0; i < 300; i++) {
            request(liar, i, Subtree.SWARM, new MemberQuery(LIVE, i, 1));
        }
        tree.swarm.run(Swarm.MILLI);
        assertTrue(busy() > 0);
        MemberQuery query = new MemberQuery(LIVE, 0, 100);
        long number = tree.start(tree.leading(0).getFirst(), query, Swarm.SECOND / 2);
        assertEquals(Gathered.Outcome.WHOLE, tree.await(number, query).outcome());
    }

    @Test
    void requestsForTheTopUnitDoNotEvadeTheRateLimit() {
        Subtree unit = Subtree.all(tree.hierarchy(top).tree().chain().getLast());
        int stranger = tree.swarm.add(Roster.of(List.of(Swarm.member(SIZE))), tree.swarm.emptyState(), List.of());
        tree.swarm.history().clear();
        for (int i = 0; i < 200; i++) {
            request(stranger, i, unit, new MemberQuery(LIVE, i, 1));
        }
        tree.swarm.run(Swarm.SECOND / 2);
        assertEquals(
                128,
                tree.sent(top, stranger, Family.GATHER).stream()
                        .filter(body -> GatherCodec.read(body) instanceof GatherMessage.Part)
                        .count());
    }

    @Test
    void repeatedPollsGetAQuarterOfTheSendLimit() {
        MemberQuery query = new MemberQuery(LIVE, 0, 100);
        request(liar, 1, Subtree.SWARM, query);
        tree.swarm.run(Swarm.SECOND / 10);
        tree.swarm.history().clear();
        int capacity = Settings.lan().allowance().capacity();
        for (int i = 0; i < capacity / 2; i++) {
            request(liar, 1, Subtree.SWARM, query);
        }
        tree.swarm.run(0);

        int parts = tree.sent(top, liar, Family.GATHER).size();
        assertTrue(parts > 0 && parts <= capacity / 4, parts + " of " + capacity);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "1, 1000, false", "1000, 1000, false"})
    void aMemberCountsAsOneHolderAtMost(int agents, int holders, boolean accepted) {
        int peer = tree.agents(agent -> agent != top && tree.swarm.group(agent) == tree.swarm.group(top))
                .getFirst();
        Entry entry = ((Outcome.Written) tree.swarm.put(0, "a", "1")).entry();
        tree.swarm.run(Swarm.SECOND);
        tree.swarm.crash(peer);
        tree.swarm.history().clear();
        HolderQuery query = new HolderQuery(entry.key(), entry.version());
        long gather = tree.start(top, query, Swarm.SECOND);
        long number = Objects.requireNonNull(
                        GatherCodec.read(tree.sent(top, peer, Family.GATHER).getFirst()))
                .number();

        RecordWriter answer = new RecordWriter();
        new Coverage(agents, 0, 0, 0, false).write(answer);
        Bytes part = GatherCodec.write(
                new GatherMessage.Part(number, 0, 1, answer.u32(holders).toBytes()));
        tree.inject(peer, top, part);

        Gathered<Integer> result = tree.await(gather, query);
        assertEquals(accepted ? SIZE : SIZE - 1, result.answer());
        assertEquals(!accepted, result.partial());
        assertEquals(
                accepted ? 0 : 1, tree.swarm.history().events(Refused.class).count());
    }
}
