package io.murmur.hierarchical.query.index;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Delay and disagreement about a group cause neither wrong answers nor more work. */
class DisagreementScenarioTest {
    private static final int SIZE = 14;

    private final IndexedTree index = new IndexedTree(SIZE, 8, 1);
    private final Swarm swarm = index.swarm;

    private void hideFrom(int agent, Predicate<Message> hidden) {
        swarm.rewriting((from, to, bytes) -> {
            if (to != agent) {
                return bytes;
            }
            Datagram sent = Datagram.decoded(bytes);
            List<Message> rest =
                    sent.messages().stream().filter(hidden.negate()).toList();
            return new Datagram(
                            sent.sender(),
                            sent.group(),
                            sent.reach(),
                            sent.roster(),
                            sent.watermark(),
                            sent.root(),
                            rest)
                    .encoded();
        });
    }

    private static boolean isOf(int family, Message message) {
        return message instanceof Message.Extension(Bytes body) && body.first() == family;
    }

    private long gatherDatagrams() {
        swarm.history().clear();
        TallyQuery query = new TallyQuery(MemberFilter.ALL, TallyQuery.By.STATUS);
        assertFalse(index.tree.gather(index.tree.leading(0).getLast(), query).partial());
        return swarm.history().sendings().stream()
                .filter(sending -> sending.sent().messages().stream().anyMatch(each -> isOf(Family.GATHER, each)))
                .count();
    }

    @Test
    void aRoundTripOf300MillisecondsCausesNoRetries() {
        long prompt = gatherDatagrams();
        index.register(0, "db");
        swarm.network().latency(150 * MILLI, 150 * MILLI);
        index.run(60 * SECOND);

        assertEquals(prompt, gatherDatagrams());
        index.watch(SIZE - 1, "db");
        index.within(
                3 * SECOND,
                "an answer",
                () -> index.isAnswered(SIZE - 1, "db")
                        && !index.answer(SIZE - 1, "db").status().partial());
    }

    @Test
    void aWatchIsChangingWhileAnAgentMoves() {
        int watcher = index.tree.leading(2).getFirst();
        int mover = index.tree.leading(0).getLast();
        long group = swarm.group(mover);
        index.watch(watcher, "db");
        hideFrom(mover, message -> swarm.group(mover) == group && isOf(Family.ELECTION, message));
        index.within(70 * SECOND, "it moves", () -> swarm.group(mover) != group);

        index.within(
                SECOND,
                "changing",
                () -> index.answer(watcher, "db").status().coverage().changing());
        index.run(3 * SECOND);
        assertFalse(index.answer(watcher, "db").status().partial());
        assertEquals(SIZE, index.answer(watcher, "db").status().coverage().agents());
    }

    @Test
    void factsThatAMemberRefusesAreNotRepairedOverAndOver() {
        int refuser = index.groupOf(0).getLast();
        long stranger = Swarm.member(SIZE).id();
        hideFrom(
                refuser,
                message -> (message instanceof Message.Known known
                                && known.member().id() == stranger)
                        || (message instanceof Message.Update update
                                && update.member().id() == stranger)
                        || message instanceof Message.Join);
        index.register(swarm.join(0), "db");
        index.run(5 * SECOND);
        index.register(0, "web"); // no delta leads to this state, so members compare their tries
        index.run(5 * SECOND);
        assertEquals(swarm.group(refuser), swarm.group(SIZE));

        swarm.run(20 * SECOND);

        long refused = swarm.history()
                .count(Event.EntryIgnored.class, ignored -> ignored.reason() == Event.IgnoreReason.OUT_OF_SCOPE);
        assertTrue(refused > 0 && refused <= 20, refused + " refusals");
    }
}
