package io.murmur.sim.run;

import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One way in which agents can miss an expectation.
 *
 * @param name describes those agents
 * @param fromLoss whether packet loss alone causes it now and then
 * @param agents finds them lazily, and may repeat one
 * @param description replaces the usual one, for a symptom of the whole swarm
 */
record Symptom(
        String name,
        boolean fromLoss,
        Supplier<IntStream> agents,
        @Nullable Supplier<String> description) {
    /** Lists symptoms. It is serializable, so that it can be part of a checkpoint. */
    interface Source extends Supplier<List<Symptom>>, Serializable {}

    static Symptom of(String name, Supplier<IntStream> agents) {
        return new Symptom(name, false, agents, null);
    }

    static Symptom ofLoss(String name, Supplier<IntStream> agents) {
        return new Symptom(name, true, agents, null);
    }

    boolean isPresent() {
        return agents.get().findFirst().isPresent();
    }

    BitSet find() {
        return agents.get().collect(BitSet::new, BitSet::set, BitSet::or);
    }

    String describe() {
        BitSet found = find();
        return describe(found.cardinality(), found.nextSetBit(0));
    }

    String describe(int count, int example) {
        return description != null
                ? description.get()
                : String.format(Locale.ROOT, "%s: %,d, such as agent %d", name, count, example);
    }
}
