package io.murmur.sim.decide;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.voting.Decider;
import io.murmur.voting.Decisions;
import io.murmur.voting.chain.DecisionEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine in a {@link DecisionsSwarm}. It hosts one agent, and its disk and wall clock survive restarts. */
final class DecidingAgent implements Host {
    private static final int DATAGRAM_BYTES_MAX = DatagramLayout.DATAGRAM_BYTES;

    private final int index;
    private final DecisionsSwarm swarm;
    private final DatagramWriter writer = new DatagramWriter();
    private final byte[] buffer = new byte[DATAGRAM_BYTES_MAX];
    private final List<DecisionEvent.Decided> decided = new ArrayList<>();
    private SimulatedDisk disk;
    private @Nullable Agent agent;
    private int starts;
    private int crashesInForce;
    private long aheadNanos;
    private boolean isVoter;
    private boolean isForked;

    DecidingAgent(int index, DecisionsSwarm swarm, SimulatedDisk disk) {
        this.index = index;
        this.swarm = swarm;
        this.disk = disk;
    }

    int index() {
        return index;
    }

    boolean isRunning() {
        return agent != null;
    }

    /** Returns how often the agent has started. */
    int starts() {
        return starts;
    }

    /** Returns whether it is a former voter on a forked chain. No guarantee applies to it. */
    boolean isForked() {
        return isForked;
    }

    /** Returns whether it has a vote in its current epoch. */
    boolean isVoter() {
        return isVoter;
    }

    /** Returns the length of the chain up to its last known result. */
    long knownBlocks() {
        return disk.knownBlocks();
    }

    Agent agent() {
        return Objects.requireNonNull(agent, "the agent is down");
    }

    Decisions decisions() {
        return Objects.requireNonNull(((Decider) agent().extension()).decisions());
    }

    void start() {
        isVoter = false;
        agent = swarm.newAgent(this, disk, starts++);
        input(started -> {
            started.clock(swarm.nowNanos(), 0, aheadNanos);
            started.start(swarm.nowNanos(), SeedList.of(swarm.seeds(index)));
        });
    }

    /** Kills the agent. Crashes may overlap: it stays down until each has ended. */
    void crash() {
        crashesInForce++;
        if (agent != null) {
            disk.save(agent);
            agent = null;
        }
    }

    void endCrash() {
        if (--crashesInForce == 0) {
            start();
        }
    }

    SimulatedDisk backUp() {
        if (agent != null) {
            disk.save(agent);
        }
        return disk.copy();
    }

    /** Replaces the disk of a crashed agent. */
    void restore(SimulatedDisk copy) {
        disk = copy;
    }

    void fork() {
        isForked = true;
    }

    void shiftClock(long nanos) {
        aheadNanos += nanos;
        input(running -> running.clock(swarm.nowNanos(), 0, aheadNanos));
    }

    long wallMillis() {
        return (swarm.nowNanos() + aheadNanos) / Timeline.MILLI;
    }

    /**
     * Delivers an input unless the agent is down. Results are reported afterwards, since observers must not re-enter
     * it.
     */
    void input(Consumer<Agent> input) {
        if (agent != null) {
            input.accept(agent);
            decided.forEach(result -> swarm.report(this, result));
            decided.clear();
        }
    }

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        writer.wrap(buffer, 0, buffer.length);
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        swarm.send(this, to.address(), Arrays.copyOf(buffer, datagram.length()));
    }

    @Override
    public void schedule(long delayNanos, long token) {
        int scheduledIn = starts;
        swarm.time().after(delayNanos, () -> {
            if (starts == scheduledIn) {
                input(running -> running.fire(swarm.nowNanos(), token));
            }
        });
    }

    @Override
    public void observe(Event event) {
        if (event instanceof DecisionEvent.Decided result) {
            decided.add(result);
            disk.recordBlock(result.height());
        } else if (event instanceof DecisionEvent.EpochStarted epoch) {
            isVoter = epoch.isVoter();
        }
    }
}
