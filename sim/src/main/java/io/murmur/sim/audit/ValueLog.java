package io.murmur.sim.audit;

import io.murmur.protocol.state.Kind;
import io.murmur.sim.engine.Swarm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the bytes of large values, by looking into every agent's store after each round. */
final class ValueLog {
    private final Swarm swarm;
    private final Processes processes;
    private final List<Value> all = new ArrayList<>();

    /** Where the bytes of one write are. */
    static final class Value {
        private static final long NEVER = Long.MAX_VALUE;

        final Copies copies;

        /** The entry that it has replaced, if that must outlast a loss of the writer. */
        @Nullable
        Copies previous;

        /** The round since which each agent stores them. */
        private final long[] sinceRounds;

        private final BitSet reached = new BitSet();

        /** Whether an agent has dropped them while it ran. */
        private boolean dropped;

        private Value(Copies copies, int agents) {
            this.copies = copies;
            sinceRounds = new long[agents];
            Arrays.fill(sinceRounds, NEVER);
        }

        boolean isAt(int agent) {
            return sinceRounds[agent] != NEVER;
        }

        /** Returns whether an agent has stored them without interruption since before a round. */
        boolean isAtSince(int agent, long round) {
            return sinceRounds[agent] < round;
        }

        boolean wasEverAt(int agent) {
            return reached.get(agent);
        }

        boolean wasDropped() {
            return dropped;
        }
    }

    ValueLog(Swarm swarm, Processes processes) {
        this.swarm = swarm;
        this.processes = processes;
    }

    /** Records a round, in which these entries are new. */
    void update(List<Copies> fresh) {
        for (Copies copies : fresh) {
            if (copies.entry.kind() == Kind.REFERENCE && copies.write != null) {
                copies.value = new Value(copies, swarm.capacity());
                all.add(copies.value);
            }
        }
        long round = swarm.rounds();
        for (Value value : all) {
            for (int index = 0; index < swarm.capacity(); index++) {
                if (swarm.stores(index, value.copies.entry.reference())) {
                    value.sinceRounds[index] = Math.min(value.sinceRounds[index], round);
                    value.reached.set(index);
                } else {
                    value.dropped |= value.isAt(index) && processes.startRound(index) < round;
                    value.sinceRounds[index] = Value.NEVER;
                }
            }
        }
    }

    List<Value> all() {
        return all;
    }
}
