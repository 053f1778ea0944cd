package io.murmur.sim.liar;

import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.Interceptor;
import io.murmur.sim.engine.Swarm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Controls all Byzantine members of a run. */
public final class Adversary {
    /** The liars of one fault that send datagrams of their own in a round. More take turns, which bounds the cost. */
    private static final int ACTIVE_MAX = 64;

    private static final long PURPOSE = 0x11E5;

    private final Swarm swarm;
    private final long seed;
    private final FalseWatermark watermark;
    /** The active faults, by number. */
    private final Map<Integer, Faction> factions = new TreeMap<>();

    /** The liars of one fault, with their interceptors in the same order. */
    private record Faction(Behaviour behaviour, List<Integer> agents, List<Interceptor> interceptors) {}

    public Adversary(Swarm swarm) {
        this.swarm = swarm;
        this.seed = SplitMix64.mix(swarm.plan().seed(), PURPOSE);
        this.watermark = new FalseWatermark(swarm.plan().settings().gossip());
    }

    /** Makes agents lie. One that already does changes its behaviour. */
    public void start(int fault, Behaviour behaviour, List<Integer> agents) {
        Faction faction = new Faction(
                behaviour,
                agents,
                agents.stream().map(index -> interceptor(behaviour, index)).toList());
        factions.put(fault, faction);
        install(faction);
        if (behaviour.isDishonest()) {
            agents.forEach(swarm::markDishonest);
        }
    }

    private Interceptor interceptor(Behaviour behaviour, int index) {
        return behaviour == Behaviour.TAMPERING
                ? new Tamperer(seed)
                : new Liar(
                        behaviour,
                        watermark,
                        Objects.requireNonNull(swarm.agent(index)).state());
    }

    private void install(Faction faction) {
        for (int i = 0; i < faction.agents.size(); i++) {
            swarm.intercept(faction.agents.get(i), faction.interceptors.get(i));
        }
    }

    /** Lets the liars of a fault follow the protocol again, unless another fault includes them. */
    public void end(int fault) {
        Faction ended = factions.remove(fault);
        if (ended != null) {
            ended.agents.forEach(index -> swarm.intercept(index, null));
            factions.values().forEach(this::install);
        }
    }

    /**
     * Lets the liars send datagrams of their own. Call between rounds.
     *
     * @param spreading the updates that have not reached all agents yet
     */
    public void act(List<Entry> spreading) {
        for (Faction faction : factions.values()) {
            int size = faction.agents.size();
            for (int i = 0; i < Math.min(size, ACTIVE_MAX); i++) {
                int next = (int) ((swarm.age() * ACTIVE_MAX + i) % size);
                int index = faction.agents.get(next);
                if (faction.interceptors.get(next) instanceof Liar liar) {
                    SeededRandom random = new SeededRandom(SplitMix64.mix(seed, swarm.age(), index));
                    swarm.act(index, port -> act(new Turn(swarm, port, faction.behaviour, random), liar, spreading));
                }
            }
        }
    }

    private void act(Turn turn, Liar liar, List<Entry> spreading) {
        Behaviour behaviour = turn.behaviour();
        if (behaviour.includes(Behaviour.ACCUSING)) {
            Accusations.accuseAll(turn);
        }
        if (behaviour.includes(Behaviour.FLOODING)) {
            Floods.flood(turn);
            Floods.offer(turn, spreading);
        }
        if (behaviour.includes(Behaviour.COLLUDING)) {
            watermark.spread(turn);
            Accusations.accuseJointly(turn);
        }
        forge(turn, liar);
    }

    private static void forge(Turn turn, Liar liar) {
        Behaviour behaviour = turn.behaviour();
        if (behaviour.includes(Behaviour.IMPERSONATING)) {
            Impersonations.poseAsDuplicate(turn);
        }
        if (behaviour.includes(Behaviour.USURPING)) {
            Usurpation.attempt(turn);
        }
        if (behaviour.includes(Behaviour.INVENTING)) {
            Accusations.invent(turn);
        }
        if (behaviour.includes(Behaviour.REPLAYING)) {
            liar.overheard().forEach(message -> Impersonations.replay(turn, message));
        }
        if (behaviour.includes(Behaviour.FORGING)) {
            Impersonations.forgeEntries(turn);
        }
    }
}
