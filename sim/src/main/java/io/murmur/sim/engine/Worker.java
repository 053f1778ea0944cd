package io.murmur.sim.engine;

/** The working space of one thread: its stock of chunks, and the tables in which it sorts what is due. */
final class Worker {
    final ChunkPool pool;
    final ChunkPool.Shelf shelf;
    final ShardInbox inbox;
    final Agenda agenda = new Agenda();
    final Prefetcher prefetcher = new Prefetcher();

    Worker(ChunkPool pool) {
        this.pool = pool;
        shelf = new ChunkPool.Shelf(pool);
        inbox = new ShardInbox(pool);
    }
}
