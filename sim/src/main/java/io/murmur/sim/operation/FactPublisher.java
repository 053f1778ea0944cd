package io.murmur.sim.operation;

import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.hierarchical.query.facts.Readings;
import io.murmur.hierarchical.query.facts.ServiceFact;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactEntries;
import io.murmur.sim.facts.FactEntries.Fact;
import io.murmur.sim.facts.FactPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Publishes the agents' facts as their hosts would, and remembers what each has published. */
final class FactPublisher {
    private final Swarm swarm;
    private final FactPlan plan;
    /** In a flat swarm, facts have the scope of the swarm, and all but the keys expire with their owner. */
    private final Scope scope;

    private final ReportedValues values;
    private final List<Write> waiting = new ArrayList<>();
    /** The keys of the agents that have changed them. */
    private final Map<Integer, HeldKeys> changedKeys = new HashMap<>();

    /** The instances that agents have added, and the round of each. */
    private final Map<Instance, Integer> registered = new LinkedHashMap<>();

    private record Instance(int agent, String service) {}

    private record Write(int agent, Fact fact) {}

    private record HeldKeys(List<Integer> numbers, int sinceRound) {}

    FactPublisher(Swarm swarm, FactPlan plan) {
        this.swarm = swarm;
        this.plan = plan;
        this.scope = swarm.plan().hierarchy() == null ? Scope.SWARM : Scope.GROUP;
        this.values = new ReportedValues(swarm, plan);
        for (int index = 0; swarm.age() > 0 && index < swarm.capacity(); index++) {
            adopt(index);
        }
    }

    /** Remembers the keys and instances that an agent added in an earlier scenario. */
    private void adopt(int index) {
        Agent agent = swarm.agent(index);
        if (agent == null) {
            return;
        }
        List<Entry> entries = new ArrayList<>();
        agent.state().forEach(scope, entry -> {
            if (entry.owner() == agent.id()) {
                entries.add(entry);
            }
        });
        MemberFacts own = Facts.of(entries).get(agent.id());
        if (!own.keys().isEmpty() && !own.keys().equals(plan.initialKeys())) {
            changedKeys.put(index, new HeldKeys(own.keys(), 0));
        }
        values.adopt(index, own.readings());
        own.services().stream()
                .map(ServiceFact::name)
                .filter(service -> !service.equals(plan.serviceOf(swarm.plan().seed(), index)))
                .forEach(service -> registered.put(new Instance(index, service), 0));
    }

    /** Queues the facts of an agent that has just started. */
    void publishInitial(int agent) {
        FactEntries.initial(plan, swarm.plan().seed(), agent).forEach(fact -> publish(agent, fact));
        if (swarm.isJob(agent)) {
            publish(agent, FactEntries.service(JobPlan.SERVICE, agent));
        }
        Readings reported = values.changed(agent);
        if (reported != null) {
            publish(agent, FactEntries.readings(reported));
        }
        registered.keySet().stream()
                .filter(instance -> instance.agent == agent)
                .forEach(instance -> publish(agent, FactEntries.service(instance.service, agent)));
        HeldKeys held = changedKeys.get(agent);
        if (held != null) {
            publish(agent, FactEntries.keys(held.numbers));
        }
    }

    void publishKeys(int agent, List<Integer> numbers) {
        changedKeys.put(agent, new HeldKeys(numbers, (int) swarm.rounds()));
        publish(agent, FactEntries.keys(numbers));
    }

    /** Publishes a ready agent's keys, unless its state has them. */
    void reconcileKeys(int index, List<Integer> numbers) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        Fact fact = FactEntries.keys(numbers);
        Entry held = agent.state().get(scope, fact.key(agent.id()), agent.hasher());
        if (agent.lifecycle() == Lifecycle.READY
                && (held == null || !Bytes.of(held.value()).equals(fact.value()))) {
            publishKeys(index, numbers);
        }
    }

    void register(int agent, String service) {
        registered.putIfAbsent(new Instance(agent, service), (int) swarm.rounds());
        publish(agent, FactEntries.service(service, agent));
    }

    private void publish(int agent, Fact fact) {
        waiting.add(new Write(agent, fact));
    }

    /** Writes the queued facts. One that is rejected stays queued. Returns false if there were none. */
    boolean flush() {
        values.poll((agent, readings) -> publish(agent, FactEntries.readings(readings)));
        boolean any = !waiting.isEmpty();
        waiting.removeIf(write -> !swarm.running(write.agent) || tryWrite(write));
        return any;
    }

    private boolean tryWrite(Write write) {
        Bytes key = Bytes.of(write.fact.key(swarm.population().id(write.agent)));
        boolean withOwner = scope == Scope.SWARM
                && (swarm.isJob(write.agent) || !write.fact.name().equals(FactNames.KEYS));
        EntryDraft draft =
                new EntryDraft(key, new EntryDraft.Value(write.fact.value()), scope, new Lifetime(0, withOwner));
        return swarm.write(write.agent, draft) instanceof Outcome.Written;
    }

    boolean isIdle() {
        return waiting.isEmpty() && values.isIdle();
    }

    ReportedValues values() {
        return values;
    }

    Map<String, String> tags(int agent) {
        return plan.tagsOf(swarm.plan().seed(), agent);
    }

    /** Returns the agents that have an instance of a service while they run. */
    BitSet owners(String service) {
        BitSet owners = new BitSet();
        for (int index = 0; index < swarm.capacity(); index++) {
            owners.set(index, service.equals(plan.serviceOf(swarm.plan().seed(), index)));
        }
        if (service.equals(JobPlan.SERVICE)) {
            owners.set(swarm.lasting(), swarm.capacity());
        }
        registered.keySet().stream()
                .filter(instance -> instance.service.equals(service))
                .forEach(instance -> owners.set(instance.agent));
        return owners;
    }

    /** Returns the round before which an agent added an instance, which is long ago for its initial one. */
    int registeredRound(int agent, String service) {
        return registered.getOrDefault(new Instance(agent, service), Truth.LONG_AGO);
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
