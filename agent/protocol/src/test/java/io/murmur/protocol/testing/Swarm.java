package io.murmur.protocol.testing;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a small swarm in one thread with virtual time. The same seed gives the same run. Agents are numbered in start
 * order.
 */
public final class Swarm {
    /** The start time of every swarm, in November 2023. */
    public static final long START_NANOS = 1_700_000_000_000_000_000L;

    public static final long MILLI = 1_000_000L;
    public static final long SECOND = 1_000 * MILLI;

    private static final int BUSY_MAX = 100_000;

    private final Settings settings;
    private final long seed;
    private final Network network;
    private final History history = new History();
    private final Toolkit tools = Tools.plain(Seals.verifier());
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Address, Integer> indexByAddress = new HashMap<>();
    private final PriorityQueue<Occurrence> queue =
            new PriorityQueue<>(Comparator.comparingLong(Occurrence::atNanos).thenComparingLong(Occurrence::order));
    private final Map<Integer, Long> clocks = new HashMap<>();
    private final Map<Integer, State> disks = new HashMap<>();
    private long confirmations;
    private boolean timestamps;
    private boolean provesSenders;
    private Rewrite rewrite = (_, _, bytes) -> bytes;
    private Extension.@Nullable Factory extension;
    private long nowNanos = START_NANOS;
    private long order;

    /** @param source the source address of its datagrams */
    private record Node(
            Agent agent, MutableContext local, RecordingHost host, Address source, int life, boolean runs) {}

    private record Occurrence(long atNanos, long order, int node, int life, Consumer<Agent> what) {}

    /** Changes datagrams on their way. */
    @FunctionalInterface
    public interface Rewrite {
        Bytes of(int from, int to, Bytes datagram);
    }

    public Swarm(Settings settings, long seed) {
        this.settings = settings;
        this.seed = seed;
        this.network = new Network(seed ^ 0x5DEECE66DL);
    }

    /** Sets the extension for agents that start from now on. */
    public Swarm extending(Extension.Factory factory) {
        extension = factory;
        return this;
    }

    /** Returns a swarm of {@code size} agents that know each other from the start. */
    public static Swarm of(int size, Settings settings, long seed) {
        Swarm swarm = new Swarm(settings, seed);
        Roster all = Roster.of(IntStream.range(0, size).mapToObj(Swarm::member).toList());
        for (int i = 0; i < size; i++) {
            swarm.add(all, swarm.emptyState(), List.of());
        }
        return swarm;
    }

    /** Returns a swarm of groups, numbered from 1. Each agent knows only the members of its group. */
    public static Swarm ofGroups(Settings settings, long seed, int... sizes) {
        Swarm swarm = new Swarm(settings, seed);
        for (int group = 1; group <= sizes.length; group++) {
            int first = swarm.size();
            IntStream members = IntStream.range(first, first + sizes[group - 1]);
            Roster roster = Roster.of(members.mapToObj(Swarm::member).toList());
            for (int i = 0; i < sizes[group - 1]; i++) {
                swarm.add(roster, swarm.emptyState(), group);
            }
        }
        return swarm;
    }

    /** Returns agent {@code index} as a member, at its first incarnation. */
    public static Member member(int index) {
        long id = (index + 1) * 0x9E3779B97F4A7C15L;
        return new Member(id, address(index), 0, Status.ALIVE, "agent-" + index);
    }

    public static Address address(int index) {
        return new Address(0, 0xFFFF_0A00_0000L + index, 7946);
    }

    public State emptyState() {
        return State.empty(settings.limits());
    }

    /** Starts another agent with a roster, which must include it, and a state. Returns its index. */
    public int add(Roster roster, State state, List<Address> seeds) {
        return add(roster, state, 0, seeds);
    }

    /** Starts another agent as a member of a group. Returns its index. */
    public int add(Roster roster, State state, long group) {
        return add(roster, state, group, List.of());
    }

    private int add(Roster roster, State state, long group, List<Address> seeds) {
        return add(create(member(nodes.size()), roster, state, 0, group), seeds);
    }

    private int add(Node node, List<Address> seeds) {
        int index = nodes.size();
        nodes.add(node);
        indexByAddress.put(node.source, index);
        act(index, agent -> agent.start(nowNanos, SeedList.of(seeds)));
        return index;
    }

    /**
     * Starts another agent with any identity, such as a copy of an existing one. Returns its index.
     *
     * @param source the source address of its datagrams, whatever address it advertises
     */
    public int join(Member member, Address source, int... seeds) {
        Node create = create(member, Roster.of(List.of(member)), emptyState(), nodes.size(), 0);
        Node node = new Node(create.agent, create.local, create.host, source, 0, true);
        return add(node, IntStream.of(seeds).mapToObj(Swarm::address).toList());
    }

    /** Starts an ephemeral member that knows only its seeds. */
    public int joinEphemeral(int... seeds) {
        Member member = member(nodes.size()).with(Member.following(-1, true), Status.ALIVE);
        return join(member, member.address(), seeds);
    }

    /** Starts another agent that knows only its seeds. */
    public int join(int... seeds) {
        Roster alone = Roster.of(List.of(member(nodes.size())));
        return add(
                alone,
                emptyState(),
                IntStream.of(seeds).mapToObj(Swarm::address).toList());
    }

    private Node create(Member member, Roster roster, State state, int life, long group) {
        return create(member, roster, state, life, group, 0);
    }

    private Node create(Member member, Roster roster, State state, int life, long group, long lastVersion) {
        RecordingHost host = new RecordingHost().signingAs(member.id());
        if (provesSenders) {
            host.proveSenders();
        }
        // SplitMix64 advances by a constant, so seeds that differ by a multiple of it would yield overlapping sequences
        long agentSeed = new SeededRandom(seed ^ Long.reverse(member.id() + life)).nextLong();
        Identity identity = new Identity(member, Seals.of(member.id()), agentSeed, lastVersion);
        MutableContext[] local = new MutableContext[1];
        Extension.Factory grouping = own -> {
            local[0] = own;
            if (extension != null) {
                return extension.of(own);
            }
            own.changeGroup(group, roster);
            return Extension.NONE;
        };
        Agent agent = new Agent(identity, settings, host, tools, roster, state, emptyState(), grouping);
        return new Node(agent, local[0], host, member.address(), life, true);
    }

    /** Opens a long link from one agent to an agent of another group. */
    public void link(int from, int to) {
        MutableContext local = nodes.get(from).local;
        act(from, _ -> {
            local.now(nowNanos);
            local.openLink(address(to), member(to).id());
        });
    }

    /** Makes an agent push an entry to a member until this interval's budget for entries is used up. */
    public void exhaustBudget(int from, int to, Entry entry) {
        MutableContext local = nodes.get(from).local;
        act(from, _ -> {
            local.now(nowNanos);
            boolean sent = true;
            while (sent) {
                sent = local.send(address(to), new Message.Push(0, entry));
            }
        });
    }

    /** Returns the group of an agent. */
    public long group(int index) {
        return nodes.get(index).local.group();
    }

    /** Stops an agent without a graceful leave. */
    public void crash(int index) {
        Node node = nodes.get(index);
        nodes.set(index, new Node(node.agent, node.local, node.host, node.source, node.life, false));
    }

    /** Restarts a crashed agent with only its identity. */
    public void restart(int index, long incarnation, int... seeds) {
        restart(index, incarnation, emptyState(), seeds);
    }

    /** Restarts a crashed agent with its identity and a persisted state. */
    public void restart(int index, long incarnation, State kept, int... seeds) {
        Member member = member(index).with(incarnation, Status.ALIVE);
        int life = nodes.get(index).life + 1;
        nodes.set(index, create(member, Roster.of(List.of(member)), kept, life, 0));
        List<Address> where = IntStream.of(seeds).mapToObj(Swarm::address).toList();
        act(index, agent -> agent.start(nowNanos, SeedList.of(where)));
    }

    /** Restarts a stopped agent as a host does: with all that it has saved, or as a new agent under the same id. */
    public void reboot(int index, boolean withDisk, int... seeds) {
        Agent before = agent(index);
        reboot(index, withDisk ? before.state() : emptyState(), withDisk ? before.lastVersion() : 0, withDisk, seeds);
    }

    /** Restarts a stopped agent with all that it has saved, but with the state and last version from a store. */
    public void reboot(int index, State state, long last, int... seeds) {
        reboot(index, state, last, true, seeds);
    }

    private void reboot(int index, State state, long last, boolean withDisk, int... seeds) {
        Node before = nodes.get(index);
        Member member = member(index).with(before.local.self().incarnation() + 1, Status.ALIVE);
        nodes.set(index, create(member, Roster.of(List.of(member)), state, before.life + 1, 0, last));
        act(index, agent -> {
            if (withDisk) {
                agent.sync().restore(before.agent.sync().history());
                agent.restorePeers(AwaitedMembers.toSave(agent.id(), before.agent.roster(), before.agent.awaited()));
            }
            agent.clock(nowNanos, 0, clocks.getOrDefault(index, 0L));
            agent.start(
                    nowNanos,
                    SeedList.of(IntStream.of(seeds).mapToObj(Swarm::address).toList()));
            agent.restoreDead(nowNanos, withDisk ? before.agent.dead() : List.of());
        });
    }

    /** Restarts a stopped agent with its state and its last version. */
    public void resume(int index, long incarnation, int... seeds) {
        Node before = nodes.get(index);
        Member member = before.local.self().with(incarnation, Status.ALIVE);
        Roster alone = Roster.of(List.of(member));
        long last = before.agent.lastVersion();
        nodes.set(index, create(member, alone, before.agent.state(), before.life + 1, 0, last));
        List<Address> where = IntStream.of(seeds).mapToObj(Swarm::address).toList();
        act(index, agent -> agent.clock(nowNanos, 0, clocks.getOrDefault(index, 0L)));
        act(index, agent -> agent.start(nowNanos, SeedList.of(where)));
    }

    public void rewriting(Rewrite next) {
        rewrite = next;
    }

    /** Declares all senders authentic from now on, also to agents that start later. The test must not forge any. */
    public Swarm proveSenders() {
        provesSenders = true;
        nodes.forEach(node -> node.host.proveSenders());
        return this;
    }

    /** Makes every datagram carry its sender's wall clock from now on. */
    public void sendTimestamps() {
        timestamps = true;
    }

    /** Steps an agent's wall clock to this offset from true time. */
    public void clock(int index, long aheadNanos) {
        clocks.put(index, aheadNanos);
        act(index, agent -> agent.clock(nowNanos, 0, aheadNanos));
    }

    public int size() {
        return nodes.size();
    }

    public long nowNanos() {
        return nowNanos;
    }

    public Network network() {
        return network;
    }

    public History history() {
        return history;
    }

    public Toolkit tools() {
        return tools;
    }

    public Agent agent(int index) {
        return nodes.get(index).agent;
    }

    public RecordingHost host(int index) {
        return nodes.get(index).host;
    }

    public boolean runs(int index) {
        return nodes.get(index).runs;
    }

    /** Returns the running agents. */
    public List<Agent> running() {
        return nodes.stream().filter(Node::runs).map(Node::agent).toList();
    }

    /** Calls an agent now, and carries out the effects that it requests. */
    public void act(int index, Consumer<Agent> what) {
        Node node = nodes.get(index);
        what.accept(node.agent);
        for (RecordingHost.Alarm alarm : node.host.takeAlarms()) {
            occur(alarm.delayNanos(), index, agent -> agent.fire(nowNanos, alarm.token()));
        }
        for (long token : node.host.takeSaves()) {
            RecordingHost.Disk disk = Objects.requireNonNull(node.host.disk());
            State state = node.agent.state();
            occur(disk.latencyNanos(), index, agent -> {
                if (disk.works()) {
                    disks.put(index, state);
                }
                agent.confirmations(nowNanos).onSaved(token, disk.works());
            });
        }
        for (RecordingHost.Sent sent : node.host.takeSent()) {
            history.sent(nowNanos, index, sent);
            Integer to = indexByAddress.get(sent.to());
            if (to != null) {
                carry(index, to, rewrite.of(index, to, sent.bytes()));
            }
        }
        node.host.takeEvents().forEach(event -> history.observed(nowNanos, index, event));
    }

    private void carry(int from, int to, Bytes bytes) {
        long queued = network.enqueue(from, bytes.length(), nowNanos);
        for (int copies = network.duplicates() ? 2 : 1; copies > 0; copies--) {
            long latency = network.latency(from, to);
            if (latency >= 0 && queued >= 0) {
                long sentMillis = (nowNanos + clocks.getOrDefault(from, 0L)) / MILLI;
                deliver(
                        nodes.get(from).source,
                        to,
                        timestamps ? sentMillis : Agent.NO_TIMESTAMP,
                        bytes,
                        queued + latency);
            }
        }
    }

    /** Delivers a datagram from any address. */
    public void deliver(Address from, int to, Bytes bytes, long delayNanos) {
        deliver(from, to, Agent.NO_TIMESTAMP, bytes, delayNanos);
    }

    private void deliver(Address from, int to, long sentMillis, Bytes bytes, long delayNanos) {
        byte[] array = bytes.toArray();
        occur(delayNanos, to, agent -> agent.receive(nowNanos, from, sentMillis, array, 0, array.length));
    }

    private void occur(long delayNanos, int index, Consumer<Agent> what) {
        queue.add(new Occurrence(nowNanos + delayNanos, order++, index, nodes.get(index).life, what));
    }

    /** Advances time. */
    public void run(long nanos) {
        until(() -> false, nanos);
    }

    /** Advances time until a condition holds or the timeout elapses. Returns whether it holds. */
    public boolean until(BooleanSupplier so, long nanosMax) {
        long end = nowNanos + nanosMax;
        int busy = 0;
        while (!so.getAsBoolean()) {
            Occurrence next = queue.peek();
            if (next == null || next.atNanos > end) {
                nowNanos = end;
                return so.getAsBoolean();
            }
            queue.remove();
            busy = next.atNanos == nowNanos ? busy + 1 : 0;
            if (busy > BUSY_MAX) {
                throw new AssertionError("time stands still: " + next);
            }
            nowNanos = next.atNanos;
            Node node = nodes.get(next.node);
            if (node.runs && node.life == next.life) {
                act(next.node, next.what);
            }
        }
        return true;
    }

    public Outcome put(int index, String key, byte[] value) {
        return put(index, key, value, Scope.SWARM);
    }

    public Outcome put(int index, String key, byte[] value, Scope scope) {
        Outcome[] outcome = new Outcome[1];
        act(index, agent -> outcome[0] = agent.put(nowNanos, bytes(key), value, scope));
        return outcome[0];
    }

    public Outcome put(int index, String key, String value) {
        return put(index, key, bytes(value));
    }

    /** Writes a large value of random bytes without an upload, and returns its entry. */
    public Entry putLarge(int index, String key, int length) {
        return putLarge(index, key, storeLarge(index, key, length));
    }

    public EntryDraft.LargeValue storeLarge(int index, String key, int length) {
        byte[] value = new byte[length];
        new Random(31 * nowNanos() + key.hashCode()).nextBytes(value);
        Hash hash = tools().hasher().value(value, 0, length);
        host(index).store(hash, Bytes.of(value));
        return new EntryDraft.LargeValue(hash, length);
    }

    public Entry putLarge(int index, String key, EntryDraft.LargeValue value) {
        EntryDraft draft = new EntryDraft(Bytes.of(bytes(key)), value, Scope.SWARM);
        Outcome[] outcome = new Outcome[1];
        act(index, agent -> outcome[0] = agent.write(nowNanos(), draft));
        return ((Outcome.Written) outcome[0]).entry();
    }

    /** Returns whether an agent has an entry, and its large value if there is one. */
    public boolean stores(int index, Entry entry) {
        return entry.equals(agent(index).state().get(entry.key()))
                && (entry.kind() != Kind.REFERENCE || host(index).content(entry.reference()) != null);
    }

    /** Returns whether an agent's disk has an entry or a later one. Only the saves that its kernel requests reach it. */
    public boolean hasSaved(int index, Entry entry) {
        Entry saved = disks.getOrDefault(index, emptyState()).get(entry.key());
        return saved != null && !entry.supersedes(saved);
    }

    /** Advances time until an agent's wait for saved copies of an entry has ended. */
    public Confirmed confirm(int index, Entry entry, int copies, long withinNanos) {
        long number = ++confirmations;
        int[] seen = {history.observations().size()};
        act(index, agent -> agent.confirmations(nowNanos).confirm(number, List.of(entry), copies, withinNanos));
        Confirmed[] result = new Confirmed[1];
        BooleanSupplier ended = () -> {
            for (List<History.Observation> all = history.observations(); seen[0] < all.size(); seen[0]++) {
                if (all.get(seen[0]).event() instanceof Confirmed each && each.number() == number) {
                    result[0] = each;
                }
            }
            return result[0] != null;
        };
        until(ended, withinNanos + SECOND);
        return Objects.requireNonNull(result[0], "the wait has outlasted its timeout");
    }

    public Outcome delete(int index, String key) {
        return delete(index, key, Scope.SWARM);
    }

    public Outcome delete(int index, String key, Scope scope) {
        Outcome[] outcome = new Outcome[1];
        act(index, agent -> outcome[0] = agent.delete(nowNanos, bytes(key), scope));
        return outcome[0];
    }

    /** Returns whether all running agents have the same state. */
    public boolean agrees() {
        List<Agent> all = running();
        return all.stream()
                .allMatch(agent -> agent.state().equals(all.getFirst().state()));
    }

    /** Returns whether every running agent sees exactly these agents as alive, and suspects none. */
    public boolean allSeeAlive(int... alive) {
        return running().stream()
                .allMatch(agent -> agent.roster().live() == alive.length
                        && IntStream.of(alive).allMatch(index -> status(agent, index) == Status.ALIVE));
    }

    /** Returns a member's status in an agent's roster; {@link Status#DEAD} if it is not listed. */
    public static Status status(Agent agent, int index) {
        Member member = agent.roster().find(member(index).id());
        return member == null ? Status.DEAD : member.status();
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
