package io.murmur.sim.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.hierarchical.keys.KeyDeliveries;
import io.murmur.hierarchical.keys.KeyPlan;
import io.murmur.hierarchical.keys.KeyPlanner;
import io.murmur.hierarchical.keys.KeyStep;
import io.murmur.hierarchical.keys.KeyTally;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sim.engine.KeyRings;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.facts.FactEntries;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the kernel's key rotation at every agent, as the sidecar does: an agent follows the newest plan, publishes its
 * ring, and asks an issuer for keys when it is cut off. A key file outlasts the loss of a disk. The issuers are the
 * first two lasting agents that run, and one agent with each new primary key, because an operator rotates at an issuer.
 * Their responses take no time.
 */
final class KeyFiles {
    /** A second. */
    private static final int TICK_ROUNDS = 5;

    private static final int ASK_ROUNDS = 15 * TICK_ROUNDS;
    private static final int ISSUERS = 2;
    private static final List<Integer> INITIAL = List.of(1);

    /** The length of a real wrapped key, after the number of the wrapping one. */
    private static final int CIPHERTEXT_BYTES = 64;

    private final Swarm swarm;
    private final FactPublisher facts;
    private final KeyRings rings;

    /** The agents that have published a plan. A sidecar indexes such entries instead. */
    private final List<Long> authors = new ArrayList<>();

    private final Map<Integer, KeyDeliveries> deliveries = new HashMap<>();
    private final BitSet asking = new BitSet();
    private final @Nullable Agent[] processes;
    private int lastKey;
    private int readmitted;

    KeyFiles(Swarm swarm, FactPublisher facts) {
        this.swarm = swarm;
        this.facts = facts;
        this.rings = swarm.keyRings();
        this.processes = new Agent[swarm.capacity()];
        for (int index = 0; index < processes.length; index++) {
            processes[index] = swarm.agent(index);
            if (processes[index] != null && ring(index).isEmpty()) {
                rings.set(index, INITIAL);
            }
            lastKey = rings.get(index).stream().reduce(Math.max(1, lastKey), Math::max);
        }
    }

    List<Integer> ring(int agent) {
        return rings.get(agent);
    }

    /** Returns how often an agent was cut off until an issuer delivered keys. */
    int readmitted() {
        return readmitted;
    }

    /** Returns whether some running agents share no key, which divides the swarm as a partition does. */
    boolean isDivided() {
        List<List<Integer>> distinct = running().mapToObj(this::ring).distinct().toList();
        return distinct.stream().anyMatch(one -> distinct.stream().anyMatch(other -> Collections.disjoint(one, other)));
    }

    int newKey() {
        return ++lastKey;
    }

    IntStream running() {
        return IntStream.range(0, swarm.capacity()).filter(this::runs);
    }

    private boolean runs(int index) {
        return swarm.agent(index) != null && swarm.running(index) && !swarm.paused(index);
    }

    /** Runs the agents' ticks that are due before the next round. */
    @SuppressWarnings("ReferenceEquality") // a restart creates another object
    void tick() {
        int[] issuers = issuers();
        running().forEach(index -> {
            long turn = swarm.rounds() + index;
            int issuer = issuers.length == 0 ? index : issuers[(int) (turn / ASK_ROUNDS % issuers.length)];
            if (ring(index).isEmpty()) {
                rings.set(index, issuer == index ? lastRing() : ring(issuer));
            }
            boolean started = processes[index] != swarm.agent(index);
            if (started) {
                processes[index] = swarm.agent(index);
                deliveries.remove(index);
            }
            if (started || (turn % ASK_ROUNDS == 0 && (rings.takeMismatch(index) || asking.get(index)))) {
                ask(index, issuer);
            }
            if (turn % TICK_ROUNDS == 0) {
                follow(index);
            }
        });
    }

    private int[] issuers() {
        Set<Integer> primaries = new HashSet<>(INITIAL);
        List<Integer> issuers = new ArrayList<>();
        running().filter(index -> !swarm.isJob(index) && !ring(index).isEmpty()).forEach(index -> {
            if (primaries.add(ring(index).getFirst()) || issuers.size() < ISSUERS) {
                issuers.add(index);
            }
        });
        return issuers.stream().mapToInt(Integer::intValue).toArray();
    }

    /** With no issuer running, an operator copies the latest key file. */
    private List<Integer> lastRing() {
        return IntStream.range(0, swarm.capacity())
                .mapToObj(this::ring)
                .filter(ring -> !ring.isEmpty())
                .reduce((one, other) -> other.getFirst() > one.getFirst() ? other : one)
                .orElse(INITIAL);
    }

    private void ask(int agent, int issuer) {
        List<Integer> offered = ring(issuer);
        if (swarm.conditions().connects(agent, issuer)
                && deliveries(agent).accepts(offered, ring(agent), newest(agent), swarm.nowNanos())) {
            readmitted += Collections.disjoint(ring(agent), offered) ? 1 : 0;
            change(agent, offered, true);
        }
    }

    private KeyDeliveries deliveries(int agent) {
        return deliveries.computeIfAbsent(agent, _ -> new KeyDeliveries());
    }

    private void change(int agent, List<Integer> next, boolean byDelivery) {
        deliveries(agent).onRingChanged(ring(agent), next, byDelivery, swarm.nowNanos());
        rings.set(agent, next);
    }

    private void follow(int agent) {
        KeyPlan plan = newest(agent);
        List<Integer> ring = ring(agent);
        if (plan != null) {
            deliveries(agent).onPlan(plan, ring);
            List<Integer> next = plan.applyTo(ring, item -> item.isWrappedUnder(ring));
            if (!next.equals(ring)) {
                change(agent, next, false);
            }
            asking.set(agent, !plan.lacking(next).isEmpty());
        } else if (swarm.isReady(agent)
                && Objects.requireNonNull(swarm.agent(agent)).roster().live() > 1) {
            deliveries(agent).onNoPlan();
        }
        if (plan != null || !ring.equals(INITIAL)) {
            facts.reconcileKeys(agent, ring(agent));
        }
    }

    private @Nullable KeyPlan newest(int index) {
        Agent agent = Objects.requireNonNull(swarm.agent(index));
        return authors.stream()
                .map(author -> agent.state().get(Scope.SWARM, key(author), agent.hasher()))
                .filter(Objects::nonNull)
                .min(KeyPlan.newestFirst(Entry::version, Entry::owner))
                .map(entry -> KeyPlan.read(entry.value()))
                .orElse(null);
    }

    private static byte[] key(long author) {
        return OwnedKey.of(FactEntries.identity(author), KeyPlan.NAME.getBytes(UTF_8));
    }

    /** Requests a step at a running agent. Returns why it was refused, or the empty string. */
    String take(int agent, KeyStep step, KeyTally tally) {
        follow(agent);
        KeyPlan newest = newest(agent);
        KeyPlanner planner = new KeyPlanner(ring(agent), newest, tally);
        KeyPlanner.Refusal refusal = planner.refusal(step);
        if (refusal != null) {
            return refusal.name();
        }
        KeyPlan plan = planner.plan(step, KeyFiles::wrap);
        long id = swarm.population().id(agent);
        if (!plan.equals(newest)
                && swarm.put(agent, key(id), plan.encode().toArray()) instanceof Outcome.Rejected rejected) {
            return rejected.reason().name();
        }
        if (!authors.contains(id)) {
            authors.add(id);
        }
        follow(agent);
        return "";
    }

    private static Bytes wrap(int key, int under) {
        return new RecordWriter()
                .u16(under)
                .bytes(Bytes.of(new byte[CIPHERTEXT_BYTES]))
                .toBytes();
    }
}
