package io.murmur.hierarchical.query.values;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A tree in which agents write values, as their applications see it. */
record ValueTree(GrownTree tree, Swarm swarm) {
    static ValueTree of(GrownTree tree) {
        tree.settle().swarm.history().clear();
        return new ValueTree(tree, tree.swarm);
    }

    Entry write(int writer, String key, EntryDraft.Content content, Scope scope, Lifetime lifetime) {
        EntryDraft draft = new EntryDraft(Bytes.of(Swarm.bytes(key)), content, scope, lifetime);
        Outcome[] outcome = new Outcome[1];
        swarm.act(writer, agent -> outcome[0] = agent.write(swarm.nowNanos(), draft));
        return assertInstanceOf(Outcome.Written.class, outcome[0]).entry();
    }

    Entry writeSmall(int writer, String key, Scope scope, Lifetime lifetime) {
        return write(writer, key, new EntryDraft.Value(Bytes.of(Swarm.bytes("value"))), scope, lifetime);
    }

    Entry writeLarge(int writer, String key, int length) {
        return swarm.putLarge(writer, key, length);
    }

    List<Integer> all() {
        return tree.agents(_ -> true);
    }

    /** Returns the running agents in an agent's group, including itself. */
    List<Integer> groupOf(int agent) {
        return tree.agents(other -> swarm.group(other) == swarm.group(agent));
    }

    long groups() {
        return all().stream().map(swarm::group).distinct().count();
    }

    /** Returns the agents whose readers see an entry's key. */
    List<Integer> readers(Entry entry) {
        return tree.agents(agent -> sees(agent, entry));
    }

    boolean sees(int agent, Entry entry) {
        Entry held = swarm.agent(agent).state().get(entry.key());
        return held != null
                && !held.isTombstone()
                && !swarm.agent(agent).expiries().isExpired(held);
    }

    /** Returns the agents that store an entry's large value. */
    List<Integer> holders(Entry entry) {
        return tree.agents(agent -> swarm.host(agent).content(entry.reference()) != null);
    }

    /** Runs until a condition holds, which is checked every 50 ms. */
    boolean within(long nanos, BooleanSupplier condition) {
        for (long waited = 0; waited < nanos && !condition.getAsBoolean(); waited += 50 * MILLI) {
            swarm.run(50 * MILLI);
        }
        return condition.getAsBoolean();
    }
}
