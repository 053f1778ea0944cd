package io.murmur.sim.operation;

import io.murmur.hierarchical.facts.Facts;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactEntries;
import io.murmur.sim.facts.FactEntries.Fact;
import io.murmur.sim.facts.FactPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Publishes the agents' facts as their hosts would, and remembers what each has published. */
final class FactPublisher {
    private final Swarm swarm;
    private final FactPlan plan;
    private final List<Write> waiting = new ArrayList<>();
    /** The keys of the agents that have changed them. */
    private final Map<Integer, HeldKeys> changedKeys = new HashMap<>();

    private record Write(int agent, Fact fact) {}

    private record HeldKeys(List<Integer> numbers, int sinceRound) {}

    FactPublisher(Swarm swarm, FactPlan plan) {
        this.swarm = swarm;
        this.plan = plan;
        Hasher hasher = new Hasher();
        for (int index = 0; swarm.age() > 0 && index < swarm.capacity(); index++) {
            adoptKeys(index, hasher);
        }
    }

    /** Remembers the keys that an agent published in an earlier scenario. */
    private void adoptKeys(int index, Hasher hasher) {
        Agent agent = swarm.agent(index);
        Entry entry = agent == null
                ? null
                : agent.state().get(Scope.GROUP, FactEntries.keys(List.of()).key(agent.id()), hasher);
        if (entry != null) {
            changedKeys.put(
                    index,
                    new HeldKeys(Facts.of(List.of(entry)).get(entry.owner()).keys(), 0));
        }
    }

    /** Queues the facts of an agent that has just started. */
    void publishInitial(int agent) {
        FactEntries.initial(plan, swarm.plan().seed(), agent).forEach(fact -> publish(agent, fact));
        HeldKeys held = changedKeys.get(agent);
        if (held != null) {
            publish(agent, FactEntries.keys(held.numbers));
        }
    }

    void publishKeys(int agent, List<Integer> numbers) {
        changedKeys.put(agent, new HeldKeys(numbers, (int) swarm.rounds()));
        publish(agent, FactEntries.keys(numbers));
    }

    void publish(int agent, Fact fact) {
        waiting.add(new Write(agent, fact));
    }

    /** Writes the queued facts. One that is rejected stays queued. Returns false if there were none. */
    boolean flush() {
        boolean any = !waiting.isEmpty();
        waiting.removeIf(write -> !swarm.running(write.agent) || tryWrite(write));
        return any;
    }

    private boolean tryWrite(Write write) {
        Bytes key = Bytes.of(write.fact.key(swarm.population().id(write.agent)));
        EntryDraft draft = new EntryDraft(key, new EntryDraft.Value(write.fact.value()), Scope.GROUP);
        return swarm.write(write.agent, draft) instanceof Outcome.Written;
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    Map<String, String> tags(int agent) {
        return plan.tagsOf(swarm.plan().seed(), agent);
    }

    List<Integer> keys(int agent) {
        HeldKeys held = changedKeys.get(agent);
        return held == null ? plan.initialKeys() : held.numbers;
    }

    /** Returns the round before which an agent last changed its keys. */
    int keysRound(int agent) {
        HeldKeys held = changedKeys.get(agent);
        return held == null ? Truth.LONG_AGO : held.sinceRound;
    }
}
