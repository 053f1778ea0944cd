package io.murmur.sim.liar;

import io.murmur.hierarchical.tree.model.Job;
import io.murmur.hierarchical.tree.wire.SpreadCodec;
import io.murmur.hierarchical.tree.wire.SpreadMessage;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Requests that exhaust an agent's send limit and tables, and offers that divert it from honest peers. */
final class Floods {
    private static final int DATAGRAMS_PER_TURN = 64;
    /** The rounds for which one agent is flooded; longer than it takes to declare it dead. */
    private static final int ROUNDS_PER_VICTIM = 50;

    private static final int MESSAGES_PER_DATAGRAM = 8;
    private static final int OFFERED_TO = 16;
    private static final int KINDS = 7;
    private static final int POSITIONS = 16;

    private Floods() {}

    /** Floods the peer that all liars with the same roster flood in this round. */
    static void flood(Turn turn) {
        long period = turn.swarm().age() / ROUNDS_PER_VICTIM;
        Member peer = turn.liar()
                .roster()
                .draw(SplitMix64.mix(period, turn.swarm().plan().seed()));
        Agent victim = peer == null ? null : turn.honestAt(peer.address());
        if (victim == null) {
            return;
        }
        List<Entry> entries = sample(victim.state());
        for (int i = 0; i < DATAGRAMS_PER_TURN; i++) {
            turn.send(victim, turn.liar().id(), requests(turn, victim, entries));
        }
    }

    private static List<Entry> sample(State state) {
        List<Entry> entries = new ArrayList<>();
        Iterator<Entry> all = state.trie().iterator();
        while (all.hasNext() && entries.size() < MESSAGES_PER_DATAGRAM) {
            entries.add(all.next());
        }
        return entries;
    }

    private static List<Message> requests(Turn turn, Agent victim, List<Entry> entries) {
        SeededRandom random = turn.random();
        int kind = random.nextInt(KINDS);
        List<Message> requests = new ArrayList<>();
        for (int i = 0; i < MESSAGES_PER_DATAGRAM; i++) {
            requests.add(
                    switch (kind) {
                        case 0 -> new Message.Rosters(false, Sums.of(new long[] {random.nextLong()}));
                        case 1 -> new Message.Nodes(0, 0, Children.of(new long[Children.COUNT]));
                        case 2 -> new Message.Join(Turn.memberOf(turn.liar()));
                        case 3 ->
                            new Message.PingRequest(
                                    i,
                                    random.nextLong(),
                                    Turn.memberOf(turn.liar()).address());
                        case 4 -> new Message.Ping(i, victim.id());
                        case 5 ->
                            new Message.Offer(
                                    random.nextLong(),
                                    Long.MAX_VALUE,
                                    turn.liar().id());
                        default ->
                            i < entries.size() && i < MESSAGES_PER_DATAGRAM - 1
                                    ? new Message.Push(1, entries.get(i))
                                    : job(turn);
                    });
        }
        return requests;
    }

    /** Returns a job to multicast the entries of the same datagram. Each differs, so that it is not a duplicate. */
    static Message job(Turn turn) {
        SeededRandom random = turn.random();
        Job job = new Job(random.nextInt(2), random.nextInt(POSITIONS), 1 + random.nextInt(POSITIONS));
        return new Message.Extension(
                SpreadCodec.write(new SpreadMessage.Carry(random.nextInt(Integer.MAX_VALUE), job, 0, 0)));
    }

    /** Offers entries that are still spreading to agents that lack them. The liar withholds them when they are requested. */
    static void offer(Turn turn, List<Entry> recent) {
        for (Agent victim : turn.victims(OFFERED_TO)) {
            List<Message.Offer> offers = recent.stream()
                    .filter(entry -> victim.state().get(entry.key()) == null)
                    .map(entry -> new Message.Offer(entry.key().prefix(), entry.version(), entry.owner()))
                    .toList();
            if (!offers.isEmpty()) {
                turn.send(victim, turn.liar().id(), offers);
            }
        }
    }
}
