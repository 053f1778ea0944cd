package io.murmur.protocol.membership;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.SendBudget;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Message;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a large group learns of its new members. */
class ArrivalsTest {
    private static final int MEMBERS = 60;
    private static final int JOINERS = 10;

    /** The members in the order in which a new one tries to register with them. */
    private static final List<Integer> REGISTRARS = IntStream.range(0, MEMBERS)
            .boxed()
            .sorted(Comparator.comparing(index -> Swarm.member(index).id(), Long::compareUnsigned))
            .toList();

    private static Swarm group(Settings settings, long seed) {
        Swarm swarm = Swarm.ofGroups(settings, seed, MEMBERS);
        swarm.run(20 * SECOND);
        swarm.history().clear();
        return swarm;
    }

    private static int join(Swarm swarm) {
        return swarm.join(REGISTRARS.getLast());
    }

    private static boolean allKnow(Swarm swarm, int joiner) {
        return swarm.running().stream()
                .allMatch(agent -> agent.roster().find(Swarm.member(joiner).id()) != null);
    }

    private static boolean allKnowAll(Swarm swarm) {
        return swarm.running().stream().allMatch(agent -> agent.roster().size() == swarm.size());
    }

    private static long sent(Swarm swarm, Class<? extends Message> kind) {
        return swarm.history().sendings().stream()
                .flatMap(sending -> sending.sent().messages().stream())
                .filter(kind::isInstance)
                .count();
    }

    @Test
    void aSingleArrivalIsKnownWithoutWaitingForABatch() {
        Swarm swarm = group(Settings.lan(), 1);
        join(swarm);

        assertTrue(swarm.until(() -> allKnowAll(swarm), 20 * MILLI));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aBurstOfArrivalsIsNotGossiped(long seed) {
        Swarm swarm = group(Settings.lan(), seed);
        IntStream.range(0, JOINERS).forEach(_ -> join(swarm));

        assertTrue(swarm.until(() -> allKnowAll(swarm), 250 * MILLI));
        swarm.run(2 * SECOND);
        assertEquals(0, sent(swarm, Message.Update.class));
        long known = sent(swarm, Message.Known.class);
        assertTrue(known < 4L * JOINERS * MEMBERS, known + " claims");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void lostBatchesAreRepaired(long seed) {
        Swarm swarm = group(Settings.lan(), seed);
        swarm.network().loss(0.1);
        IntStream.range(0, JOINERS).forEach(_ -> join(swarm));

        assertTrue(swarm.until(() -> allKnowAll(swarm), 10 * SECOND));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anArrivalIsKnownAlthoughRegistrarsHaveCrashed(int crashed) {
        Swarm swarm = group(Settings.lan(), 1);
        REGISTRARS.subList(0, crashed).forEach(swarm::crash);
        int joiner = join(swarm);

        assertTrue(swarm.until(() -> allKnow(swarm, joiner), (500 * crashed + 300) * MILLI));
    }

    @Test
    void aRegistrarThatSendsNoBatchesOnlyDelaysAnArrival() {
        Swarm swarm = group(Settings.lan(), 1);
        int joiner = join(swarm);
        swarm.network().only((from, to) -> from != REGISTRARS.getFirst() || to == joiner);

        assertTrue(swarm.until(() -> allKnow(swarm, joiner), 6 * SECOND));
    }

    @Test
    void aRegistrarWithLittleBudgetGossips() {
        Settings lan = Settings.lan();
        SendBudget small = SendBudget.ofDatagrams(MEMBERS, lan.gossip().intervalNanos());
        Swarm swarm = group(new Settings(lan.gossip(), lan.membership(), lan.limits(), small, lan.leaveNanos()), 1);
        join(swarm);

        assertTrue(swarm.until(() -> allKnowAll(swarm), SECOND));
        assertTrue(sent(swarm, Message.Update.class) > 0);
    }
}
