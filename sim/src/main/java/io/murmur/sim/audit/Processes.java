package io.murmur.sim.audit;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Records in which rounds agents started, turned ready, began to leave and were killed, and when nothing hindered them. */
final class Processes {
    private static final long NEVER = Long.MAX_VALUE;

    /** A transfer takes much longer at a higher loss rate. */
    private static final double LOSS_MAX = 0.05;

    private final Scenario scenario;
    private final Swarm swarm;
    private final @Nullable Agent[] agents;
    private final long[] startRounds;
    private final long[] readyRounds;
    private final long[] leaveRounds;
    private final long[] killRounds;

    /** The agents that run, and have not left. */
    private final BitSet present = new BitSet();

    private final BitSet justLeft = new BitSet();
    private long hinderedRound = Long.MIN_VALUE / 2;

    Processes(Scenario scenario, Swarm swarm) {
        this.scenario = scenario;
        this.swarm = swarm;
        agents = new Agent[swarm.capacity()];
        startRounds = new long[agents.length];
        readyRounds = new long[agents.length];
        leaveRounds = new long[agents.length];
        killRounds = new long[agents.length];
        Arrays.fill(readyRounds, NEVER);
        Arrays.fill(killRounds, Long.MIN_VALUE);
    }

    /** Records a round. */
    void update() {
        long round = swarm.rounds();
        if (scenario.network().lossMax() > LOSS_MAX
                || scenario.faults().stream().anyMatch(fault -> hinders(fault, round))) {
            hinderedRound = round;
        }
        justLeft.clear();
        for (int index = 0; index < agents.length; index++) {
            Agent agent = swarm.agent(index);
            if (agent != null) {
                observe(index, agent, round);
            }
        }
    }

    private static boolean hinders(Fault fault, long round) {
        return (fault.disruptsDelivery() || fault instanceof Fault.Lie || fault instanceof Fault.Clock)
                && round > fault.from()
                && round <= fault.to();
    }

    @SuppressWarnings("ReferenceEquality") // a restart creates a new agent
    private void observe(int index, Agent agent, long round) {
        if (present.get(index) && (agent != agents[index] || !swarm.running(index))) {
            killRounds[index] = round;
        }
        if (agent != agents[index]) {
            agents[index] = agent;
            startRounds[index] = round;
            readyRounds[index] = NEVER;
            leaveRounds[index] = NEVER;
        }
        if (swarm.isReady(index)) {
            readyRounds[index] = Math.min(readyRounds[index], round);
        }
        if (agent.lifecycle().leaving()) {
            leaveRounds[index] = Math.min(leaveRounds[index], round);
        }
        boolean left = agent.lifecycle() == Lifecycle.LEFT;
        justLeft.set(index, left && present.get(index));
        present.set(index, swarm.running(index) && !left);
    }

    /** Returns the agents that have finished leaving in the last round. */
    IntStream justLeft() {
        return justLeft.stream();
    }

    /** Returns the agents that first were ready in the last round. */
    IntStream justReady() {
        return staying().filter(index -> readyRounds[index] == swarm.rounds());
    }

    /** Returns the agents that run, even if they are leaving. */
    IntStream present() {
        return present.stream();
    }

    /** Returns the agents that run, and are not leaving. */
    IntStream staying() {
        return present().filter(index -> leaveRounds[index] == NEVER);
    }

    long startRound(int index) {
        return startRounds[index];
    }

    boolean wasReadyBefore(int index, long round) {
        return readyRounds[index] < round;
    }

    long leaveRound(int index) {
        return leaveRounds[index];
    }

    boolean beganToLeaveAfter(int index, long round) {
        return leaveRounds[index] != NEVER && leaveRounds[index] > round;
    }

    boolean wasKilledSince(int index, long round) {
        return killRounds[index] >= round;
    }

    /** Returns the last round in which a fault other than a stop hindered any agent. */
    long hinderedRound() {
        return hinderedRound;
    }

    long rounds(long millis) {
        return millis * 1_000_000 / swarm.plan().settings().gossip().intervalNanos();
    }
}
