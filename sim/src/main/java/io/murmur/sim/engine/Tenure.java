package io.murmur.sim.engine;

/** A span of time, without its end, throughout which an agent could act as the leader of a group. */
public record Tenure(int agent, long group, long fromNanos, long untilNanos) {
    Tenure until(long nanos) {
        return new Tenure(agent, group, fromNanos, Math.max(untilNanos, nanos));
    }
}
