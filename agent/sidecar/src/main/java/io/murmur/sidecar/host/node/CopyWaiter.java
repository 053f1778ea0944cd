package io.murmur.sidecar.host.node;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.state.Entry;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Polls, with backoff, until enough agents are known to have an entry or the timeout passes. Confined to the event
 * loop.
 */
final class CopyWaiter {
    private static final long PAUSE_NANOS_MIN = 5_000_000;
    private static final long PAUSE_NANOS_MAX = 100_000_000;

    private final NettyHost host;
    private final EventLoop loop;
    private final Entry entry;
    private final int wanted;
    private final long deadlineNanos;
    private final CompletableFuture<Integer> result = new CompletableFuture<>();

    private CopyWaiter(NettyHost host, EventLoop loop, Entry entry, int wanted, long timeoutNanos) {
        this.host = host;
        this.loop = loop;
        this.entry = entry;
        this.wanted = wanted;
        this.deadlineNanos = System.nanoTime() + timeoutNanos;
    }

    /**
     * Completes with the number of agents known to have the entry, including this one, once it reaches {@code wanted}
     * or the timeout passes.
     */
    static CompletableFuture<Integer> await(
            NettyHost host, EventLoop loop, Entry entry, int wanted, long timeoutNanos) {
        CopyWaiter waiter = new CopyWaiter(host, loop, entry, wanted, timeoutNanos);
        loop.execute(() -> waiter.poll(PAUSE_NANOS_MIN));
        return waiter.result;
    }

    private void poll(long pauseNanos) {
        try {
            NettyHost.Command<Integer> count = (Agent agent, long now) -> agent.replicas(now, entry, wanted);
            int holders = host.command(count);
            long leftNanos = deadlineNanos - System.nanoTime();
            if (holders >= wanted || leftNanos <= 0) {
                result.complete(holders);
                return;
            }
            long next = Math.min(pauseNanos * 2, PAUSE_NANOS_MAX);
            var _ = loop.schedule(() -> poll(next), Math.min(pauseNanos, leftNanos), TimeUnit.NANOSECONDS);
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }
}
