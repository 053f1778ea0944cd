package io.murmur.sim.check;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The agents whose invariants are checked in every round: all, or in a large swarm evenly spaced agents, some whole
 * groups, all leaders, and the agents that faults select. No agent leaves the sample, so each keeps its slot.
 */
public final class Sample {
    /** The size up to which all agents are checked. */
    public static final int COMPLETE_MAX = 100_000;

    /** Less than an initial group, so that none is missed, and prime, so that the agents' roles vary. */
    private static final int SPACING = 97;

    private static final int AGENTS_PER_WHOLE_GROUP = 20_000;
    private static final int TOUCHED_MAX = 25_000;

    private final int capacity;
    private final boolean complete;
    private final BitSet members = new BitSet();
    /** The agents whose groups are sampled whole. */
    private final BitSet anchors = new BitSet();
    /** Guarded by this. */
    private final BitSet leaders = new BitSet();

    private final BitSet touched = new BitSet();
    private final int[] touchedByFault;
    private int[] agents = new int[0];
    private int groups;

    /** Creates a sample for a run with this many faults. */
    public Sample(int capacity, boolean complete, int faults) {
        this.capacity = capacity;
        this.complete = complete;
        touchedByFault = new int[faults];
        int count = Math.ceilDiv(capacity, AGENTS_PER_WHOLE_GROUP);
        IntStream.range(0, count).forEach(i -> anchors.set((int) ((long) i * capacity / count)));
    }

    /** Selects the first agents. */
    public void start(Swarm swarm) {
        if (!complete && swarm.plan().hierarchy() != null) {
            swarm.inspect(index -> {
                Hierarchy tree = swarm.hierarchy(index);
                if (tree != null && tree.isElected()) {
                    addLeader(index);
                }
            });
        }
        update(swarm);
    }

    /** Handles an agent's event, on any thread. */
    public void observe(int agent, Event event) {
        if (event instanceof TreeEvent.Elected elected && elected.event() instanceof ElectionEvent.BecameLeader) {
            addLeader(agent);
        }
    }

    private synchronized void addLeader(int agent) {
        leaders.set(agent);
    }

    /** Adds an agent that a fault has selected, within that fault's quota. Its first agent brings its whole group. */
    public void touch(int fault, int agent) {
        if (touchedByFault[fault] == 0) {
            anchors.set(agent);
        }
        if (touchedByFault[fault]++ < TOUCHED_MAX / touchedByFault.length) {
            touched.set(agent);
        }
    }

    /** Gives slots to the new agents. Call between rounds. */
    public synchronized void update(Swarm swarm) {
        if (complete) {
            return;
        }
        BitSet added = new BitSet();
        unbiased().forEach(added::set);
        added.or(leaders);
        added.or(touched);
        Set<Long> whole = new HashSet<>();
        anchors.stream().mapToObj(swarm::agent).forEach(agent -> {
            if (agent != null && agent.extension() instanceof Hierarchy tree && tree.persistedGroup() != 0) {
                whole.add(tree.persistedGroup());
                agent.roster().forEach(member -> added.set(Math.clamp(Population.indexOf(member), 0, capacity - 1)));
            }
        });
        groups = whole.size();
        added.andNot(members);
        members.or(added);
        agents = IntStream.concat(IntStream.of(agents), added.stream()).toArray();
    }

    /** Returns agents that were chosen regardless of their roles and faults, for estimates. */
    public IntStream unbiased() {
        int spacing = complete ? 1 : SPACING;
        return IntStream.range(0, Math.ceilDiv(capacity, spacing)).map(i -> i * spacing);
    }

    public boolean isComplete() {
        return complete;
    }

    /** Safe to call from an event sink. */
    public boolean contains(int agent) {
        return complete || members.get(agent);
    }

    int size() {
        return complete ? capacity : agents.length;
    }

    int agent(int slot) {
        return complete ? slot : agents[slot];
    }

    /** Returns what the sample consists of, or null if it is complete. */
    synchronized Coverage.@Nullable Parts parts() {
        return complete ? null : new Coverage.Parts(groups, leaders.cardinality(), touched.cardinality());
    }
}
