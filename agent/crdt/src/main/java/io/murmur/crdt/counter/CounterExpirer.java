package io.murmur.crdt.counter;

import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.Parts;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.wire.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Deletes expired counters, at the agent that acts for the swarm. Agents refuse additions while they have a deadline
 * that has passed. It therefore goes last, once the other deletions have spread, and no addition races with them. The
 * agent that set the deadline need not be there.
 */
public final class CounterExpirer {
    /** For one gossip round. Those of a quiet swarm are seconds apart. */
    private static final int BATCH_MAX = 256;

    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final AgentContext local;
    private long dueNanos = Long.MIN_VALUE;

    /** Since when some counters have had nothing but their deadlines, in Unix milliseconds. */
    private Map<String, Long> emptied = new HashMap<>();

    public CounterExpirer(AgentContext local) {
        this.local = local;
    }

    /**
     * Queues the next batch of deletions.
     *
     * @param spreadMillis the time up to which this agent has every extension
     */
    public void expire(Parts parts, long spreadMillis, long waitMillis) {
        ClockSkew skew = local.clockSkewOrNull();
        if (local.nowNanos() < dueNanos || (skew != null && skew.skewNanos() != 0)) {
            return;
        }
        Map<String, Long> earlier = emptied;
        emptied = new HashMap<>();
        int left = BATCH_MAX;
        for (String name : parts.names(ValueKind.COUNTER, null, Integer.MAX_VALUE)) {
            long deadline = Deadline.millis(parts, name);
            // Until then, an extension may still be on its way.
            if (deadline == 0 || deadline > spreadMillis) {
                continue;
            }
            int deleted = deleteAdditions(name, Counter.read(parts, name), left);
            if (deleted == 0 && left > 0) {
                long since = earlier.getOrDefault(name, local.wallMillis());
                emptied.put(name, since);
                if (since + waitMillis / CounterFolder.STEPS <= local.wallMillis()) {
                    local.write(Deadline.key(name), null);
                    left--;
                }
            }
            left -= deleted;
        }
        dueNanos = local.nowNanos() + (left > 0 ? PAUSE_NANOS : 0);
    }

    private int deleteAdditions(String name, Counter counter, int max) {
        List<Part> batch = counter.inOrderOfDeletion()
                .filter(part -> Deadline.millis(part) == 0)
                .limit(max)
                .toList();
        batch.forEach(part -> local.write(Bytes.of(part.entry().keyBytes()), null));
        Fences.keys(name, batch, local.wallMillis()).forEach(fence -> local.write(fence, null));
        return batch.size();
    }
}
