package io.murmur.sim.engine;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The interceptors of a shard's Byzantine agents, by local index. They take no memory until there is one. */
final class Interceptors {
    private static final Interceptor HONEST = Interceptor.Port::send;

    private final int agents;
    private @Nullable Interceptor[] table = {};

    Interceptors(int agents) {
        this.agents = agents;
    }

    /** Passes an agent's datagrams through an interceptor, or through none again. */
    void set(int local, @Nullable Interceptor interceptor) {
        table = table.length == 0 ? new Interceptor[agents] : table;
        table[local] = interceptor;
    }

    /** Returns whether an agent has one. The hot path asks first, because a call allocates a port and an address. */
    boolean has(int local) {
        return local < table.length && table[local] != null;
    }

    /** Returns an agent's interceptor, or one that changes nothing. */
    Interceptor of(int local) {
        return has(local) ? Objects.requireNonNull(table[local]) : HONEST;
    }
}
