package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Writer;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Opinions;
import io.murmur.sim.scenario.Workload;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The opinion workload: decides what each agent writes under its own key, and when. */
final class OpinionWorkload {
    private static final long PURPOSE = 0x0717;
    private static final long VALUE = 1;
    private static final long NOISE = 2;
    private static final String NAME = "opinion";

    /** The mean number of rounds between an agent's writes: normally, and while herding. */
    private static final int PERIOD = 50;

    private static final int HERDING_PERIOD = 15;
    /** The number of rounds between the writes of agents in lockstep. */
    private static final int LOCKSTEP_PERIOD = 30;

    private static final int LOCKSTEP_ONE_IN = 2;

    private final Workload workload;
    private final Swarm swarm;
    private final SeededChoice choice;

    OpinionWorkload(Workload workload, Swarm swarm) {
        this.workload = workload;
        this.swarm = swarm;
        this.choice = new SeededChoice(swarm, PURPOSE);
    }

    /** Returns the key of an agent's opinion, which only that agent may write. */
    Bytes key(int agent) {
        Writer writer = new Writer(swarm.population().id(agent), 0);
        return Bytes.of(OwnedName.of(List.of(writer), NAME.getBytes(StandardCharsets.UTF_8))
                .key());
    }

    /** Returns whether an agent writes before this round. */
    boolean writes(int agent, long round) {
        boolean later = progress(round) > 0.5;
        boolean steps = workload.opinions() == Opinions.LOCKSTEP && agent % LOCKSTEP_ONE_IN == 0;
        if (steps) {
            return round % LOCKSTEP_PERIOD == 0;
        }
        int period = workload.opinions() == Opinions.HERDING && later ? HERDING_PERIOD : PERIOD;
        return SeededChoice.below(choice.randomBits(round, agent), period) == 0;
    }

    /** Returns the elapsed fraction of the write phase, 0..1. */
    private double progress(long round) {
        return (double) (round - workload.from()) / Math.max(1, workload.to() - workload.from());
    }

    /** Returns the value that an agent writes before this round. */
    Bytes opinion(int agent, long round) {
        long randomBits = choice.randomBits(round, agent);
        boolean later = progress(round) > 0.5;
        int any = SeededChoice.below(mix(randomBits, VALUE), 5);
        String opinion = switch (workload.opinions()) {
            case NONE, CALM -> "plan " + any;
            case LOCKSTEP -> "done " + agent + " " + round;
            case CONVERGENCE -> "plan " + (agent < convinced(round) ? 0 : any);
            case SPLIT -> "plan " + (later ? agent % 2 : 0);
            case ANOMALY -> Long.toString(noise(randomBits) + (agent == 1 ? 1_000 : 0));
            case HERDING -> "plan " + (later ? 0 : SeededChoice.below(mix(randomBits, VALUE), 12));
        };
        return Bytes.utf8(opinion);
    }

    /** Returns how many agents have converged. They do so one by one during the middle third of the write phase. */
    private double convinced(long round) {
        return (3 * progress(round) - 1) * swarm.capacity();
    }

    /** Returns a roughly normal value around 50, like a load reading. */
    private static long noise(long randomBits) {
        long sum = 0;
        for (int i = 0; i < 10; i++) {
            sum += SeededChoice.below(mix(randomBits, NOISE, i), 11);
        }
        return sum;
    }
}
