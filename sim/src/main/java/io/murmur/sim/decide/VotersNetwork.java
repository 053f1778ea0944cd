package io.murmur.sim.decide;

import io.murmur.config.Copy;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The network of a {@link VotingRun}. Until it is timely it drops and delays datagrams, at rates that vary by seed, and
 * is partitioned for a while. Datagrams from Byzantine voters always arrive quickly, which is the worst case.
 */
final class VotersNetwork {
    private final Timeline time;
    private final NetworkConditions unstable;
    private final NetworkConditions cut;
    private final NetworkConditions timely;
    private final NetworkConditions fast;
    private final TimeSpan cutOff;
    private final long timelyNanos;
    private final List<List<SimulatedVoter>> voters = new ArrayList<>();
    private final int[] sent;

    VotersNetwork(Timeline time, int size, UnstableNetwork start, long seed) {
        this.time = time;
        this.sent = new int[size];
        this.timelyNanos = start.timelyNanos();
        long slowestNanos = start.slowestNanos(seed);
        Latency slow = new Latency.Uniform(Math.min(Timeline.MILLI, slowestNanos), slowestNanos);
        unstable = Copy.of(NetworkConditions.reliable(seed, slow))
                .set(NetworkConditions::loss, start.loss(seed))
                .set(NetworkConditions::duplication, 0.02)
                .build();
        fast = NetworkConditions.reliable(seed, new Latency.Uniform(Timeline.MILLI, UnstableNetwork.FAST_NANOS));
        timely = fast.withLoss(0.02);
        cut = unstable.with(UnstableNetwork.sides(seed));
        cutOff = start.cut(seed);
    }

    /** Adds the next voter's instances: one, two twins, or none for a voter that is always silent. */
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
        return cutOff.contains(time.nowNanos()) ? cut : unstable;
    }

    /** Sends a datagram, which may be lost or duplicated. */
    void send(VoterEndpoint sender, int to, Consumer<SimulatedVoter> arrival) {
        NetworkConditions conditions = sender.isByzantine() ? fast : now();
        int from = sender.voter();
        long bits = conditions.randomBits(from, sent[from]++);
        if (conditions.loses(bits, from, to)) {
            return;
        }
        Runnable arrives = () -> {
            for (SimulatedVoter voter : voters.get(to)) {
                if (voter.endpoint().receivesFrom(sender)) {
                    arrival.accept(voter);
                }
            }
        };
        time.after(conditions.latencyNanos(bits, from, to, false), arrives);
        if (conditions.duplicates(bits)) {
            time.after(conditions.latencyNanos(bits, from, to, true), arrives);
        }
    }

    /** Returns how many datagrams a voter has sent. */
    int sent(int voter) {
        return sent[voter];
    }
}
