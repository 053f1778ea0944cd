package io.murmur.sim.engine;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.protocol.agent.Agent;
import io.murmur.sim.snapshot.ObjectGraph;
import java.util.List;
import java.util.Set;

/** Saves a swarm between intervals, or restores it into a swarm without agents. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SwarmSnapshot(Swarm swarm, Shard[] shards, WorkerPool workers, Timing timing, AgentStarter starter) {
    private static final List<String> KERNELS =
            List.of("io.murmur.protocol.", "io.murmur.crdt", "io.murmur.voting", "io.murmur.hierarchical.");

    /** The packages of values that agents share. Every other kernel object belongs to a single agent. */
    private static final Set<String> SHARED = Set.of(
            "io.murmur.protocol.merkle",
            "io.murmur.protocol.state",
            "io.murmur.protocol.roster",
            "io.murmur.protocol.wire",
            "io.murmur.hierarchical.tree.model",
            "io.murmur.hierarchical.tree.wire");

    /** Returns whether instances of a class belong to a single agent. */
    static boolean isPart(Class<?> type) {
        String home = type.getPackageName();
        return KERNELS.stream().anyMatch(home::startsWith)
                && !SHARED.contains(home)
                && !type.isRecord()
                && !type.isArray()
                && type != Agent.class;
    }

    void write(ObjectGraph graph, Output to) {
        graph.registerExternal(swarm);
        starter.registerExternals(shards, graph);
        graph.write(to, timing.snapshot());
        graph.write(to, swarm.globals());
        graph.write(to, workers.inFlight());
        graph.write(to, starter.snapshot());
        for (Shard shard : shards) {
            graph.write(to, shard.snapshot());
            for (int local = 0; local < shard.count(); local++) {
                graph.next();
                graph.write(to, shard.agent(local));
            }
        }
    }

    void read(ObjectGraph graph, Input from) {
        graph.registerExternal(swarm);
        starter.registerExternals(shards, graph);
        timing.restore(graph.read(from));
        swarm.globals(graph.read(from));
        for (Outbox.InFlight datagram : graph.<Outbox.InFlight[]>read(from)) {
            workers.caller().outbox.restore(datagram);
        }
        starter.restore(graph.read(from));
        for (Shard shard : shards) {
            shard.restore(graph.<Shard.Snapshot>read(from));
            for (int local = 0; local < shard.count(); local++) {
                graph.next();
                shard.restore(local, graph.<Agent>read(from));
            }
        }
    }
}
