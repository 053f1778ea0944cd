package io.murmur.sim.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A shard's paused agents and their buffered inputs. Timers are always buffered. A busy machine buffers datagrams up to
 * the size of a socket buffer; a suspended machine drops them. If agents run on {@link Machines}, their inputs wait there instead.
 */
final class PausedAgents {
    /** The default socket buffer size on Linux. */
    private static final int SOCKET_BYTES = 212_992;

    private final Map<Integer, Paused> paused = new HashMap<>();

    private static final class Paused {
        private final List<WaitingInput> inputs = new ArrayList<>();
        private final boolean reachable;
        private int bytes;

        Paused(boolean reachable) {
            this.reachable = reachable;
        }
    }

    /**
     * Pauses an agent, unless it is already paused.
     *
     * @param reachable whether its datagrams are buffered rather than dropped
     */
    void pause(int local, boolean reachable) {
        paused.putIfAbsent(local, new Paused(reachable));
    }

    boolean isPaused(int local) {
        return !paused.isEmpty() && paused.containsKey(local); // a lookup would box the index of every input
    }

    /** Returns whether an agent is paused and unreachable. */
    boolean isSuspended(int local) {
        Paused agent = paused.isEmpty() ? null : paused.get(local);
        return agent != null && !agent.reachable;
    }

    /** Buffers an input of a paused agent, unless it is a datagram that does not fit. */
    void buffer(int local, WaitingInput input) {
        Paused agent = Objects.requireNonNull(paused.get(local));
        int bytes = input instanceof WaitingInput.Datagram datagram
                ? datagram.bytes().length()
                : 0;
        if (agent.bytes + bytes <= SOCKET_BYTES) {
            agent.bytes += bytes;
            agent.inputs.add(input);
        }
    }

    /** Ends an agent's pause, if any. Returns its buffered inputs in the order of their arrival. */
    List<WaitingInput> remove(int local) {
        Paused was = paused.remove(local);
        return was == null ? List.of() : was.inputs;
    }
}
