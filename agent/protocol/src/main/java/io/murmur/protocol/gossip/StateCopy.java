package io.murmur.protocol.gossip;

import static io.murmur.protocol.gossip.CopyMessage.PAGE;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.DatagramReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies a large state from one peer's {@link CopySource} to a new agent, page by page. Concurrent repairs would transfer
 * most entries several times, and in an order in which they share no seals. {@link Repair} finds what the copy has missed.
 */
final class StateCopy {
    /**
     * The requests in flight. Their responses fit in the default receive buffer. Each response releases one request, so
     * entries arrive only as fast as the agent verifies them.
     */
    private static final int WINDOW = 4;

    private static final long MILLI = 1_000_000L;
    private static final long TICK_NANOS = 20 * MILLI;
    private static final long RETRY_NANOS = 400 * MILLI;

    /** The copy ends unless it gains a page in each period, so that a slow or lying peer cannot prolong it. */
    private static final long PERIOD_NANOS = 2_000 * MILLI;

    private final AgentContext local;
    private final long peer;
    private final Address address;

    /** The requested indexes, and when each is requested again. */
    private final Map<Integer, Long> open = new LinkedHashMap<>();

    private int next;
    private int total = PAGE;
    private long periodNanos;
    private int periodSize;

    StateCopy(AgentContext local, long peer, Address address) {
        this.local = local;
        this.peer = peer;
        this.address = address;
        startPeriod();
        fillWindow();
        local.schedule(TICK_NANOS, Timer.token(Timer.COPY, 0));
    }

    private void startPeriod() {
        periodNanos = local.nowNanos();
        periodSize = local.gossipedState().size();
    }

    private void fillWindow() {
        for (; open.size() < WINDOW && next < total; next += PAGE) {
            request(next);
        }
    }

    private void request(int index) {
        open.put(index, local.nowNanos() + local.timeoutNanos(RETRY_NANOS));
        local.send(address, new CopyMessage.Request(index).wrap());
    }

    /** Returns false once the copy has ended. */
    boolean onResponse(CopyMessage.Response response, DatagramReader header) {
        if (header.sender() != peer || open.remove(response.from()) == null) {
            return true;
        }
        total = Math.max(0, response.total());
        int end = response.end();
        if (end == response.from() && end < total) {
            open.put(end, local.nowNanos());
        } else if (end > response.from() && end % PAGE != 0 && end < total) {
            request(end);
        }
        fillWindow();
        // the old entries of a peer with a lower watermark would be refused
        return !open.isEmpty() && header.watermark() >= local.gossipedState().watermark();
    }

    /** Handles the timer. Returns false once the copy has ended. */
    boolean fire() {
        if (local.gossipedState().size() - periodSize >= PAGE) {
            startPeriod();
        }
        if (local.nowNanos() - periodNanos >= local.timeoutNanos(PERIOD_NANOS)) {
            return false;
        }
        for (Map.Entry<Integer, Long> each : List.copyOf(open.entrySet())) {
            if (each.getValue() <= local.nowNanos()) {
                request(each.getKey());
            }
        }
        local.schedule(TICK_NANOS, Timer.token(Timer.COPY, 0));
        return true;
    }
}
