package io.murmur.sim.decide;

import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Carries datagrams between voters. At first it loses and delays some of them, more in some runs than in others, and is cut in two
 * for a while. Then it is timely. What a liar sends always arrives soon: its lies work best so.
 */
final class VotersNetwork {
    private final Timeline time;
    private final NetworkConditions rough;
    private final NetworkConditions cut;
    private final NetworkConditions timely;
    private final NetworkConditions fast;
    private final TimeSpan cutOff;
    private final long timelyNanos;
    private final List<List<SimulatedVoter>> voters = new ArrayList<>();
    private final int[] sent;

    VotersNetwork(Timeline time, int size, RoughStart start, long seed) {
        this.time = time;
        this.sent = new int[size];
        this.timelyNanos = start.timelyNanos();
        long slowestNanos = start.slowestNanos(seed);
        rough = NetworkConditions.calm(seed, new Latency.Uniform(Math.min(Timeline.MILLI, slowestNanos), slowestNanos))
                .withLoss(start.loss(seed))
                .withDuplication(0.02);
        fast = NetworkConditions.calm(seed, new Latency.Uniform(Timeline.MILLI, RoughStart.FAST_NANOS));
        timely = fast.withLoss(0.02);
        cut = rough.with(RoughStart.sides(seed));
        cutOff = start.cut(seed);
    }

    /** Adds the next voter: one, the twins of a liar, or nobody for a liar that is always silent. */
    void add(List<SimulatedVoter> voter) {
        voters.add(voter);
    }

    List<SimulatedVoter> instances(int voter) {
        return voters.get(voter);
    }

    int size() {
        return sent.length;
    }

    boolean isTimely() {
        return time.nowNanos() >= timelyNanos;
    }

    private NetworkConditions now() {
        if (isTimely()) {
            return timely;
        }
        return cutOff.holds(time.nowNanos()) ? cut : rough;
    }

    /** Sends a datagram from one voter to another. It may be lost, or arrive twice. */
    void send(Seat sender, int to, Consumer<SimulatedVoter> arrival) {
        NetworkConditions conditions = sender.isLiar() ? fast : now();
        int from = sender.voter();
        long luck = conditions.luck(from, sent[from]++);
        if (conditions.loses(luck, from, to)) {
            return;
        }
        Runnable arrives = () -> {
            for (SimulatedVoter voter : voters.get(to)) {
                if (voter.seat().hears(sender)) {
                    arrival.accept(voter);
                }
            }
        };
        time.after(conditions.latencyNanos(luck, from, to, false), arrives);
        if (conditions.doubles(luck)) {
            time.after(conditions.latencyNanos(luck, from, to, true), arrives);
        }
    }

    /** Returns how many datagrams a voter has sent. */
    int sent(int voter) {
        return sent[voter];
    }
}
