package io.murmur.hierarchical.testing;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.ElectionSettings;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** The members of one group on a simulated network, in virtual time. */
public final class Group {
    public static final long ID = 77;
    public static final long SECOND = 1_000_000_000L;

    final long seed;
    final SeededRandom random;
    final ElectionSettings settings;
    final LeaderChecker checker = new LeaderChecker(this);

    private final Links links;
    private final List<Node> nodes = new ArrayList<>();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long nowNanos;
    private long scheduled;
    private long datagrams;
    private int busiest;

    private record Task(long atNanos, long order, Runnable what) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(order, other.order);
        }
    }

    /** The priority and clock of each member. */
    public interface Traits {
        int priority(long id);

        /** Returns the rate of a member's clock, 1 for real time. */
        double rate(long id);

        /** Returns the initial candidate that a member was given, or {@link HardState#NO_MEMBER}. */
        default long first(long id) {
            return HardState.NO_MEMBER;
        }

        /** Equal priorities and accurate clocks. */
        static Traits even() {
            return of(id -> 50, id -> 1);
        }

        /** Equal priorities and accurate clocks, with an initial candidate for each member. */
        static Traits ledBy(java.util.function.LongUnaryOperator first) {
            return new Traits() {
                @Override
                public int priority(long id) {
                    return 50;
                }

                @Override
                public double rate(long id) {
                    return 1;
                }

                @Override
                public long first(long id) {
                    return first.applyAsLong(id);
                }
            };
        }

        static Traits of(java.util.function.LongToIntFunction priority, java.util.function.LongToDoubleFunction rate) {
            return new Traits() {
                @Override
                public int priority(long id) {
                    return priority.applyAsInt(id);
                }

                @Override
                public double rate(long id) {
                    return rate.applyAsDouble(id);
                }
            };
        }
    }

    /** Founds a group of members 1..size, which start together. */
    public Group(long seed, int size, Traits traits) {
        this(seed, size, 0, traits);
    }

    /** Founds a group, and starts some agents that are not members yet. */
    public Group(long seed, int size, int outsiders, Traits traits) {
        this(seed, size, outsiders, traits, ElectionSettings.lan());
    }

    /** Founds a group with custom settings, and starts some agents that are not members yet. */
    public Group(long seed, int size, int outsiders, Traits traits, ElectionSettings settings) {
        this.seed = seed;
        this.random = new SeededRandom(seed);
        this.settings = settings;
        this.links = new Links(new SeededRandom(random.nextLong()));
        for (long id = 1; id <= size + outsiders; id++) {
            HardState kept = HardState.fresh(
                    id <= size ? Configuration.founding(ids(size), traits.first(id)) : Configuration.NONE);
            nodes.add(new Node(this, id, traits.priority(id), traits.rate(id), kept));
        }
        nodes.forEach(Node::start);
    }

    /** The members 1..size. */
    public static Ids ids(int size) {
        return Ids.of(LongStream.rangeClosed(1, size).toArray());
    }

    public long nowNanos() {
        return nowNanos;
    }

    public SeededRandom random() {
        return random;
    }

    public Links links() {
        return links;
    }

    public LeaderChecker checker() {
        return checker;
    }

    /** Returns how many datagrams were sent so far. */
    public long datagrams() {
        return datagrams;
    }

    /** Returns the peak number of datagrams that any member sent within {@link Traffic#WINDOW_NANOS}. */
    public int busiest() {
        return busiest;
    }

    /** Resets {@link #busiest} and {@link Node#relayed}. */
    public void resetCounters() {
        busiest = 0;
        nodes.forEach(node -> node.relayed = 0);
    }

    public List<Node> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    public Node node(long id) {
        return nodes.get((int) id - 1);
    }

    /** Returns the lease holder, if there is one. */
    public Optional<Node> leader() {
        return nodes.stream().filter(Node::holdsLease).findFirst();
    }

    /** Returns whether there is a lease holder, and all running members of its configuration follow it in its term. */
    public boolean agrees() {
        return leader().filter(this::isKnownToAll).isPresent();
    }

    private boolean isKnownToAll(Node leader) {
        return nodes.stream()
                .filter(node -> node.up() && leader.election().configuration().contains(node.id))
                .allMatch(node -> node.election().leader() == leader.id
                        && node.election().term() == leader.election().term());
    }

    void carry(long from, long to, byte[] bytes) {
        datagrams++;
        busiest = Math.max(busiest, node(from).traffic.count(nowNanos));
        for (int copies = links.copies(from, to); copies > 0; copies--) {
            after(links.latencyNanos(), () -> node(to).receive(from, bytes));
        }
    }

    /** Schedules a task. */
    public void after(long delayNanos, Runnable what) {
        tasks.add(new Task(nowNanos + delayNanos, scheduled++, what));
    }

    public void runFor(long nanos) {
        runUntil(() -> false, nanos);
    }

    /** Runs until a condition holds or the time is up. Returns whether it holds. */
    public boolean runUntil(BooleanSupplier holds, long nanosMax) {
        long endNanos = nowNanos + nanosMax;
        while (!holds.getAsBoolean()) {
            Task next = tasks.peek();
            if (next == null || next.atNanos > endNanos) {
                nowNanos = endNanos;
                return holds.getAsBoolean();
            }
            tasks.remove();
            nowNanos = next.atNanos;
            next.what.run();
        }
        return true;
    }
}
