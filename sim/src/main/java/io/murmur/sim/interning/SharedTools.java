package io.murmur.sim.interning;

import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Verifier;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Limits;

/** The caches of one swarm, from which each shard gets its toolkit. */
public final class SharedTools {
    private final SharedEntries.GlobalCache entries = new SharedEntries.GlobalCache();
    private final SharedTransitions transitions;
    private final SharedMembers members;
    private final Limits limits;

    /** Creates caches sized for a swarm of this many agents. */
    public SharedTools(int agents, Limits limits) {
        this.transitions = new SharedTransitions(agents);
        this.members = new SharedMembers(agents);
        this.limits = limits;
    }

    /** Returns a toolkit that one thread at a time may use. */
    public Toolkit forShard(Verifier verifier) {
        Hasher hasher = new Hasher();
        return new Toolkit(
                hasher, new SharedEntries(entries, hasher, limits), transitions.forShard(), verifier, members);
    }
}
