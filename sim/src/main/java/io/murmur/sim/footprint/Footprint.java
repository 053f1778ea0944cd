package io.murmur.sim.footprint;

/**
 * What agents cost, measured over some rounds.
 *
 * @param from the first of those rounds
 * @param to the round after the last
 * @param median the median of each figure over the running agents
 * @param heaviest the maximum of each figure, which a leader has
 */
public record Footprint(long from, long to, Cost median, Cost heaviest) {
    /**
     * The cost of one agent.
     *
     * @param entries its replicated entries, including tombstones
     * @param heapBytes an estimate of the heap that its protocol state would retain in a process of its own
     * @param bytesPerSecond what it sends, including packet headers and encryption
     */
    public record Cost(long entries, long heapBytes, long bytesPerSecond) {}
}
