package io.murmur.sim.decide;

import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Transitions;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionEvent;
import io.murmur.voting.chain.VoterDirectory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whole agents on one thread, wired as in the sidecar: membership, gossip and {@link Decisions}. Entries are unsigned.
 */
final class DecisionsSwarm {
    static final int AUTHORITY = -1;

    private static final long START_NANOS = 1_800_000_000L * Timeline.SECOND;
    private static final long FIRST_ADDRESS = 0xFFFF_0A00_0000L;
    private static final int PORT = 7946;
    private static final int SEEDS_MAX = 16;

    private final DecisionsPlan plan;
    private final BiConsumer<DecidingAgent, DecisionEvent.Decided> onResult;
    private final Timeline time = new Timeline();
    private final Hasher hasher = new Hasher();
    private final IdealSignatures signatures = new IdealSignatures(hasher);
    private final Toolkit tools = new Toolkit(hasher, this::decode, Transitions.COMPUTED, _ -> true);
    private final Map<Bytes, Entry> decoded = new HashMap<>();
    private final AgentFactory factory;
    private final Settings settings;
    private final DecisionsNetwork network;
    private final List<DecidingAgent> agents;
    private long datagrams;

    /** {@code onResult} is called for each result that any agent learns. */
    DecisionsSwarm(DecisionsPlan plan, BiConsumer<DecidingAgent, DecisionEvent.Decided> onResult) {
        this.plan = plan;
        this.onResult = onResult;
        Settings lan = Settings.lan();
        this.factory = AgentFactory.of(lan.with(lan.gossip().withConvergenceSamples(0)), plan.tree());
        this.settings = factory.settings();
        this.network = new DecisionsNetwork(plan.seed());
        this.agents = IntStream.range(0, plan.agents())
                .mapToObj(index -> new DecidingAgent(index, this, new SimulatedDisk(State.empty(settings.limits()))))
                .toList();
    }

    /** Agents share equal entries, so that each one is hashed once. */
    private @Nullable Entry decode(byte[] bytes, int offset, int length) {
        return decoded.computeIfAbsent(
                Bytes.copyOf(bytes, offset, length),
                _ -> Entry.decode(bytes, offset, length, hasher, settings.limits())
                                instanceof Entry.Decoding.Decoded(Entry entry)
                        ? entry
                        : null);
    }

    /** Creates the agent that a machine starts from its disk. */
    Agent newAgent(DecidingAgent host, SimulatedDisk disk, int starts) {
        int index = host.index();
        Bytes key = IdealSignatures.key(index);
        long id = VoterDirectory.identity(key, hasher).prefix();
        Member self = new Member(id, address(index), disk.nextIncarnation(), Status.ALIVE, name(host));
        Identity identity =
                new Identity(self, _ -> new byte[0], SplitMix64.mix(plan.seed(), index, starts), disk.lastVersion());
        State home = State.empty(settings.limits());
        Extension.Factory extension = local -> extension(local, index, disk);
        return new Agent(identity, settings, host, tools, Roster.of(List.of(self)), disk.state(), home, extension);
    }

    private Extension extension(MutableContext local, int index, SimulatedDisk disk) {
        Decisions decisions = new Decisions(
                local, plan.settings(), signatures.of(index), signatures::verify, IdealSignatures.key(AUTHORITY), disk);
        CountersignPlan countersign = plan.countersign();
        if (countersign != null && !countersign.silent().contains(index)) {
            decisions.countersigningWith(
                    signatures.countersigner(index, countersign.forging().contains(index)));
        }
        return factory.extension(local, KnownTree.NONE, disk.elections(), ValueInterner.NONE, decisions);
    }

    private static Address address(int index) {
        return new Address(0, FIRST_ADDRESS + index, PORT);
    }

    List<Address> seeds(int of) {
        return IntStream.range(0, Math.min(SEEDS_MAX, agents.size()))
                .filter(index -> index != of)
                .mapToObj(DecisionsSwarm::address)
                .toList();
    }

    void send(DecidingAgent sender, Address to, byte[] datagram) {
        datagrams++;
        DecidingAgent receiver = agents.get((int) (to.low() - FIRST_ADDRESS));
        long latencyNanos = network.latencyNanos(sender.index(), receiver.index());
        if (latencyNanos != DecisionsNetwork.LOST) {
            Address from = address(sender.index());
            long sentMillis = sender.wallMillis();
            time.after(
                    latencyNanos,
                    () -> receiver.input(
                            agent -> agent.receive(nowNanos(), from, sentMillis, datagram, 0, datagram.length)));
        }
    }

    void report(DecidingAgent agent, DecisionEvent.Decided result) {
        onResult.accept(agent, result);
    }

    List<DecidingAgent> agents() {
        return agents;
    }

    /** Returns the agents that the guarantees apply to: those that are running and have not forked. */
    Stream<DecidingAgent> checked() {
        return agents.stream().filter(agent -> agent.isRunning() && !agent.isForked());
    }

    String name(DecidingAgent agent) {
        return DecisionsPlan.name(agent.index(), plan.voters());
    }

    /** Returns the true time, in nanoseconds since 1970. */
    long nowNanos() {
        return START_NANOS + time.nowNanos();
    }

    Timeline time() {
        return time;
    }

    DecisionsNetwork network() {
        return network;
    }

    Hasher hasher() {
        return hasher;
    }

    IdealSignatures signatures() {
        return signatures;
    }

    long datagrams() {
        return datagrams;
    }
}
