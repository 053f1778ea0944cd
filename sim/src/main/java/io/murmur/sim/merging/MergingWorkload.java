package io.murmur.sim.merging;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.crdt.ChangeOutcome;
import io.murmur.crdt.MergingValues;
import io.murmur.crdt.Siblings;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.counter.AddOutcome;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes random changes to values that merge, and checks the final values against a {@link Model}. */
public final class MergingWorkload {
    private static final String EQUAL = "values are equal";
    private static final String EXACT = "values are exact";
    private static final String COMPACT = "values are compact";

    /** Independent draws from the random bits of one change. They follow those that select the writer. */
    private static final long KIND = -1;

    private static final long NAME = -2;
    private static final long ELEMENT = -3;
    private static final long ACTION = -4;
    private static final long NUMBER = -5;

    /** Numbers lie within this distance of 0. */
    private static final int NUMBER_MAX = 1_000_000;

    private static final int BURST_MAX = 3;
    private static final int REMOVE_ONE_IN = 3;

    private final MergingPlan plan;
    private final Swarm swarm;
    private final Model model = new Model();
    private long written;

    public MergingWorkload(MergingPlan plan, Swarm swarm) {
        this.plan = plan;
        this.swarm = swarm;
    }

    /** Makes one change at a running agent. Returns false if the agent rejected it. It is not retried. */
    public boolean change(int writer, long randomBits) {
        ValueKind kind = List.of(ValueKind.values()).get(below(ValueKind.values().length, randomBits, KIND));
        String name = kind.name().toLowerCase(Locale.ROOT) + "-" + below(plan.names(), randomBits, NAME);
        boolean[] accepted = new boolean[1];
        swarm.command(
                writer,
                agent -> accepted[0] = kind == ValueKind.COUNTER
                        ? add(agent, name, randomBits)
                        : apply(agent, draw(kind, name, randomBits)));
        return accepted[0];
    }

    /** Adds a few times, repeats each request, and then writes the share, as an agent does before it saves. */
    private boolean add(Agent agent, String name, long randomBits) {
        MergingValues values = MergingValues.of(agent);
        boolean accepted = true;
        for (int i = below(BURST_MAX, randomBits, ACTION); i >= 0 && accepted; i--) {
            long bits = mix(randomBits, ACTION, i);
            String id = (bits & 1) == 0 ? Long.toHexString(bits) : null;
            accepted = values.add(agent, swarm.nowNanos(), name, number(bits), id) instanceof AddOutcome.Added;
            if (accepted) {
                model.added(name, number(bits));
            }
            if (accepted && id != null) {
                values.add(agent, swarm.nowNanos(), name, number(bits), id);
            }
        }
        values.flush(agent, swarm.nowNanos());
        return accepted;
    }

    private ValueChange draw(ValueKind kind, String name, long randomBits) {
        if (kind.isExtreme()) {
            return new ValueChange.Offer(kind, name, number(randomBits));
        }
        String element = "e" + below(plan.elements(), randomBits, ELEMENT);
        if (below(REMOVE_ONE_IN, randomBits, ACTION) == 0) {
            return new ValueChange.Remove(kind, name, element);
        }
        String value = kind == ValueKind.MAP ? Long.toString(number(randomBits)) : "";
        return new ValueChange.Put(kind, name, element, Bytes.utf8(value));
    }

    private boolean apply(Agent agent, ValueChange change) {
        State observed = agent.state();
        ChangeOutcome outcome = MergingValues.of(agent).apply(agent, swarm.nowNanos(), change);
        if (outcome instanceof ChangeOutcome.Rejected) {
            return false;
        }
        model.changed(change, observed, outcome);
        return true;
    }

    private static long number(long randomBits) {
        return (long) below(2 * NUMBER_MAX, randomBits, NUMBER) - NUMBER_MAX;
    }

    private static int below(int bound, long randomBits, long draw) {
        return (int) (SplitMix64.unit(mix(randomBits, draw)) * bound);
    }

    /** Returns whether any agent has written since the last call. Agents fold and clean up long after the workload. */
    public boolean agentsWrote() {
        long before = written;
        boolean merges = plan.perRound() > 0 || swarm.plan().jobs().adds();
        written = merges ? swarm.counters().events(EventKind.ENTRY_WRITTEN) : 0;
        return written != before;
    }

    /** Returns whether the run may end, given that these agents have the same state. */
    public boolean isOver(IntStream agents) {
        return !plan.compact() || agents.limit(1).allMatch(index -> redundant(parts(index)) == 0);
    }

    /** Returns the number of parts that folding and clean-up have yet to delete. */
    private static long redundant(Parts parts) {
        long shares = parts.names(ValueKind.COUNTER, null, Integer.MAX_VALUE).stream()
                .mapToLong(name -> parts.size(ValueKind.COUNTER, name) - 1)
                .sum();
        return shares
                + parts.contested()
                        .mapToLong(rivals -> Siblings.of(rivals).superseded().size())
                        .sum();
    }

    private Parts parts(int index) {
        return MergingValues.of(Objects.requireNonNull(swarm.agent(index))).parts();
    }

    /**
     * Checks the values at these agents, and returns the first violation of each kind.
     *
     * @param exact selects the names that must be exact even if the plan does not require it
     */
    public List<Violation> violations(IntStream agents, Predicate<String> exact) {
        int[] judged = plan.perRound() == 0 ? new int[0] : agents.toArray();
        if (judged.length == 0) {
            return List.of();
        }
        List<Violation> all = new ArrayList<>();
        int first = judged[0];
        Map<String, String> values = Model.read(parts(first));
        Predicate<String> required = name -> !name.equals(JobPlan.COUNTER) && (plan.exact() || exact.test(name));
        difference(EXACT, first, Model.only(required, values), "the model", Model.only(required, model.expected()))
                .ifPresent(all::add);
        IntStream.of(judged)
                .mapToObj(index -> difference(EQUAL, index, Model.read(parts(index)), "agent " + first, values))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(all::add);
        long redundant = plan.compact() ? redundant(parts(first)) : 0;
        if (redundant > 0) {
            all.add(new Violation(
                    COMPACT, swarm.rounds(), "agent " + first + " has " + redundant + " redundant parts"));
        }
        return all;
    }

    private Optional<Violation> difference(
            String check, int agent, Map<String, String> read, String source, Map<String, String> expected) {
        return Stream.concat(expected.keySet().stream(), read.keySet().stream())
                .filter(label -> !Objects.equals(read.get(label), expected.get(label)))
                .findFirst()
                .map(label -> new Violation(
                        check,
                        swarm.rounds(),
                        label + " is " + read.getOrDefault(label, "absent") + " at agent " + agent + ", but " + source
                                + " has " + expected.getOrDefault(label, "none")));
    }
}
