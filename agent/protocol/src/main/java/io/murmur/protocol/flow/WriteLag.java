package io.murmur.protocol.flow;

/**
 * How far the other agents are behind an agent's writes.
 *
 * @param nanos how long they take to apply a write; 0 unless the agent has lately written enough to measure it
 * @param window how many small entries the agent may write ahead of them
 */
public record WriteLag(long nanos, int window) {}
