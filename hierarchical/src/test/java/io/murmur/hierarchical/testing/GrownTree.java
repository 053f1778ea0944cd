package io.murmur.hierarchical.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.gather.Gathered;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.TallyQuery;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Datagram;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A tree that grows from one agent, in groups of at most {@code groupMax}, on a simulated network. */
public final class GrownTree {
    private static final long WITHIN = 5 * Swarm.SECOND;

    public final Swarm swarm;
    private long gathers;

    /** Starts the agents. The tree may still be forming. */
    public GrownTree(int size, int groupMax, long seed) {
        this(size, Settings.lan(), TreeSettings.withGroups(groupMax, 2), seed);
    }

    /** Starts agents with other settings. */
    public GrownTree(int size, Settings protocol, HierarchySettings settings, long seed) {
        this(size, new Swarm(protocol, seed), settings);
    }

    /** Starts agents in an empty swarm. */
    public GrownTree(int size, Swarm empty, HierarchySettings settings) {
        swarm = empty.extending(local ->
                new Hierarchy(local, settings, KnownTree.NONE, ElectionStore.FORGETFUL, ValueInterner.NONE, null));
        swarm.join();
        for (int i = 1; i < size; i++) {
            swarm.run(Swarm.SECOND / 2);
            swarm.join(i / 2);
        }
    }

    /** Runs until the tree has had time to form, and checks that a gather covers all agents. */
    public GrownTree settle() {
        swarm.run(15 * Swarm.SECOND);
        Gathered<?> all = gather(0, new TallyQuery(MemberFilter.ALL, TallyQuery.By.STATUS));
        assertFalse(all.partial(), all.toString());
        assertEquals(swarm.running().size(), all.coverage().agents());
        return this;
    }

    public Hierarchy hierarchy(int agent) {
        return (Hierarchy) swarm.agent(agent).extension();
    }

    /** Returns the running agents that meet a condition. */
    public List<Integer> agents(IntPredicate condition) {
        return IntStream.range(0, swarm.size())
                .filter(swarm::runs)
                .filter(condition)
                .boxed()
                .toList();
    }

    /** Returns the running agents that lead this many levels. */
    public List<Integer> leading(int levels) {
        return agents(agent -> hierarchy(agent).led(swarm.nowNanos()).size() == levels);
    }

    /** Returns the leader of an agent's group or unit at a level. */
    public int leader(int agent, int level) {
        Descriptor unit = hierarchy(agent).tree().chain().get(level);
        return agents(other -> unit.numberOf(Swarm.member(other).id()) == 0).getFirst();
    }

    /** Delivers a message under its sender's own id, without that agent's kernel. */
    public void inject(int from, int to, Bytes body) {
        Datagram datagram = Datagram.from(Swarm.member(from).id(), new Message.Extension(body));
        swarm.deliver(
                Swarm.address(from),
                to,
                datagram.withGroup(swarm.group(from), Scope.SWARM).encoded(),
                0);
    }

    /** Returns the messages of a family that one agent has sent to another since the history was cleared. */
    public List<Bytes> sent(int from, int to, int family) {
        return swarm.history().sendings().stream()
                .filter(sending -> sending.from() == from && sending.sent().to().equals(Swarm.address(to)))
                .flatMap(sending -> sending.sent().messages().stream())
                .flatMap(message -> message instanceof Message.Extension(Bytes body) ? Stream.of(body) : Stream.empty())
                .filter(body -> body.first() == family)
                .toList();
    }

    /** Publishes one of an agent's facts to its group. */
    public void publish(int agent, String name, Bytes value) {
        byte[] key = OwnedKey.of(Hash.of(Swarm.member(agent).id(), 0, 0, 0), Swarm.bytes(name));
        swarm.act(
                agent,
                running -> assertInstanceOf(
                        Outcome.Written.class, running.put(swarm.nowNanos(), key, value.toArray(), Scope.GROUP)));
    }

    public <A> Gathered<A> gather(int agent, GatherQuery<A> query) {
        return await(start(agent, query, WITHIN), query);
    }

    /** Starts a gather, and returns its number. */
    public long start(int agent, GatherQuery<?> query, long withinNanos) {
        long number = ++gathers;
        if (number == 1 || swarm.history().sendings().size() > 100_000) {
            swarm.history().clear();
        }
        swarm.act(agent, _ -> hierarchy(agent).gather(swarm.nowNanos(), number, query, withinNanos));
        return number;
    }

    /** Runs until a gather has ended, which it must by its deadline. */
    @SuppressWarnings("unchecked") // the kernel answers with the query's type
    public <A> Gathered<A> await(long number, GatherQuery<A> query) {
        for (long waited = 0; waited <= WITHIN; waited += 10 * Swarm.MILLI) {
            var completed = swarm.history()
                    .events(GatherEvent.Completed.class)
                    .filter(event -> event.number() == number)
                    .findFirst();
            if (completed.isPresent()) {
                assertEquals(query, completed.get().query());
                return (Gathered<A>) completed.get().result();
            }
            swarm.run(10 * Swarm.MILLI);
        }
        throw new AssertionError("gather " + number + " missed its deadline");
    }
}
