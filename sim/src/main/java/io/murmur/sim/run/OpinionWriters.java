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

/** Says what each agent has to say under a name of its own, and when. */
final class OpinionWriters {
    private static final long PURPOSE = 0x0717;
    private static final long VALUE = 1;
    private static final long NOISE = 2;
    private static final String NAME = "opinion";

    /** An agent says something once in so many rounds, and a hurried one more often. */
    private static final int SELDOM = 50;

    private static final int OFTEN = 15;
    /** Agents in lockstep write once in so many rounds. */
    private static final int STEP = 30;

    private static final int STEPPING = 2;

    private final Workload workload;
    private final Swarm swarm;
    private final SeededChoice choice;

    OpinionWriters(Workload workload, Swarm swarm) {
        this.workload = workload;
        this.swarm = swarm;
        this.choice = new SeededChoice(swarm, PURPOSE);
    }

    /** Returns the key of an agent's opinion, which nobody else may write. */
    Bytes key(int agent) {
        Writer writer = new Writer(swarm.population().id(agent), 0);
        return Bytes.of(OwnedName.of(List.of(writer), NAME.getBytes(StandardCharsets.UTF_8))
                .key());
    }

    /** Returns whether an agent says something before this round. */
    boolean speaks(int agent, long round) {
        boolean later = passed(round) > 0.5;
        boolean steps = workload.opinions() == Opinions.LOCKSTEP && agent % STEPPING == 0;
        if (steps) {
            return round % STEP == 0;
        }
        int once = workload.opinions() == Opinions.HERDING && later ? OFTEN : SELDOM;
        return SeededChoice.below(choice.luck(round, agent), once) == 0;
    }

    /** Returns how much of the time with writes is over, 0..1. */
    private double passed(long round) {
        return (double) (round - workload.from()) / Math.max(1, workload.to() - workload.from());
    }

    /** Returns what an agent says before this round. */
    Bytes opinion(int agent, long round) {
        long luck = choice.luck(round, agent);
        boolean later = passed(round) > 0.5;
        int any = SeededChoice.below(mix(luck, VALUE), 5);
        String opinion = switch (workload.opinions()) {
            case NONE, CALM -> "plan " + any;
            case LOCKSTEP -> "done " + agent + " " + round;
            case CONVERGENCE -> "plan " + (agent < convinced(round) ? 0 : any);
            case SPLIT -> "plan " + (later ? agent % 2 : 0);
            case ANOMALY -> Long.toString(noise(luck) + (agent == 1 ? 1_000 : 0));
            case HERDING -> "plan " + (later ? 0 : SeededChoice.below(mix(luck, VALUE), 12));
        };
        return Bytes.of(opinion.getBytes(StandardCharsets.UTF_8));
    }

    /** In the second of three parts of the time, one agent after the other is convinced. */
    private double convinced(long round) {
        return (3 * passed(round) - 1) * swarm.places();
    }

    /** Returns a number around 50 that is the sum of several chances, as loads are. */
    private static long noise(long luck) {
        long sum = 0;
        for (int i = 0; i < 10; i++) {
            sum += SeededChoice.below(mix(luck, NOISE, i), 11);
        }
        return sum;
    }
}
