package io.murmur.sim.engine;

/** What belongs to one thread: the datagrams that it has sent, and its tables for sorting datagrams and timers. */
final class Worker {
    final ChunkPool.LocalCache cache;
    final Outbox outbox;
    final ShardInbox inbox;
    final DueTimers agenda = new DueTimers();
    final Prefetcher prefetcher = new Prefetcher();

    Worker(ChunkPool pool, Plan.Layout layout, int slots) {
        cache = new ChunkPool.LocalCache(pool);
        outbox = new Outbox(pool, cache, layout, slots);
        inbox = new ShardInbox(pool);
    }
}
