package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A shard's paused agents and their buffered inputs. Timers are always buffered. A busy machine buffers datagrams up to
 * the size of a socket buffer; a suspended machine drops them.
 */
final class PausedAgents {
    /** The default socket buffer size on Linux. */
    private static final int SOCKET_BYTES = 212_992;

    private final Map<Integer, Paused> paused = new HashMap<>();

    /**
     * A buffered timer or datagram.
     *
     * @param timerAgent the timer handle
     * @param token the timer's token
     * @param sender the datagram's sender
     * @param sentMillis the sender's wall-clock time
     * @param datagram null for a timer
     */
    record Waiting(
            int timerAgent,
            long token,
            int sender,
            long sentMillis,
            @Nullable Bytes datagram) {}

    private static final class Paused {
        private final List<Waiting> inputs = new ArrayList<>();
        private final boolean reachable;
        private int bytes;

        Paused(boolean reachable) {
            this.reachable = reachable;
        }
    }

    /** Pauses an agent, unless it is already paused. */
    void pause(int local, boolean reachable) {
        paused.putIfAbsent(local, new Paused(reachable));
    }

    boolean isPaused(int local) {
        return paused.containsKey(local);
    }

    /** Returns whether an agent is paused and unreachable. */
    boolean isSuspended(int local) {
        Paused agent = paused.get(local);
        return agent != null && !agent.reachable;
    }

    /** Buffers a timer if its agent is paused. Returns whether it did. */
    boolean buffer(int local, int timerAgent, long token) {
        Paused agent = paused.get(local);
        if (agent != null) {
            agent.inputs.add(new Waiting(timerAgent, token, 0, 0, null));
        }
        return agent != null;
    }

    /** Buffers a datagram for a paused agent. Returns false if the datagram is dropped. */
    boolean buffer(int local, int sender, long sentMillis, byte[] datagram) {
        Paused agent = paused.get(local);
        if (agent == null || !agent.reachable || agent.bytes + datagram.length > SOCKET_BYTES) {
            return false;
        }
        agent.bytes += datagram.length;
        agent.inputs.add(new Waiting(0, 0, sender, sentMillis, Bytes.of(datagram)));
        return true;
    }

    /** Ends an agent's pause, and discards its buffered inputs. */
    void discard(int local) {
        paused.remove(local);
    }

    /** Resumes an agent if it is paused: runs a command, then delivers its buffered inputs in arrival order. */
    void resume(Shard shard, int local, long now, Consumer<Agent> onResume) {
        Paused was = paused.remove(local);
        if (was == null) {
            return;
        }
        shard.execute(local, now, onResume);
        for (Waiting waiting : was.inputs) {
            Agent agent = shard.agent(local);
            if (waiting.datagram() == null) {
                shard.fire(waiting.timerAgent(), waiting.token(), now);
            } else if (agent != null && shard.running(local)) {
                byte[] bytes = waiting.datagram().toArray();
                shard.receive(agent, local, waiting.sender(), waiting.sentMillis(), bytes, 0, bytes.length, now);
            }
        }
    }
}
