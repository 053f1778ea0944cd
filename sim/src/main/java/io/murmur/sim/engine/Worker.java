package io.murmur.sim.engine;

/** One thread's scratch space: its cache of free chunks, and its tables for sorting datagrams and timers. */
final class Worker {
    final ChunkPool pool;
    final ChunkPool.LocalCache cache;
    final ShardInbox inbox;
    final DueTimers agenda = new DueTimers();
    final Prefetcher prefetcher = new Prefetcher();

    Worker(ChunkPool pool) {
        this.pool = pool;
        cache = new ChunkPool.LocalCache(pool);
        inbox = new ShardInbox(pool);
    }
}
