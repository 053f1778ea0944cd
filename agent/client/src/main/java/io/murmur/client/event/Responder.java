package io.murmur.client.event;

import io.murmur.client.common.Watch;
import io.murmur.client.internal.Background;
import io.murmur.client.internal.Connection;
import java.lang.System.Logger.Level;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Answers queries in the background. Its threads do not keep the JVM running: {@link #join} does. */
public final class Responder implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Responder.class.getName());
    private static final int HANDLERS_MAX = 64;

    private final Connection agent;
    private final Watch<Query> queries;
    private final Semaphore handlers = new Semaphore(HANDLERS_MAX);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable RuntimeException failure;

    private Responder(Connection agent, Watch<Query> queries) {
        this.agent = agent;
        this.queries = queries;
    }

    static Responder start(Connection agent, Watch<Query> queries, Consumer<Query> answer) {
        Responder responder = new Responder(agent, queries);
        Background.THREADS.execute(() -> responder.run(answer));
        return responder;
    }

    private void run(Consumer<Query> answer) {
        try (queries) {
            for (Query query : queries) {
                handlers.acquireUninterruptibly();
                Background.THREADS.execute(() -> handle(query, answer));
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "stopped answering queries", e);
            failure = e;
        } finally {
            stopped.countDown();
        }
    }

    private void handle(Query query, Consumer<Query> answer) {
        try {
            answer.accept(query);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "no response to a query " + query.name(), e);
        } finally {
            handlers.release();
        }
    }

    /**
     * Blocks until the responder is closed.
     *
     * @throws io.murmur.client.MurmurException if it stopped because the agent permanently rejected a reconnect
     */
    public void join() {
        try {
            stopped.await();
        } catch (InterruptedException e) {
            throw agent.interrupted(e);
        }
        RuntimeException cause = failure;
        if (cause != null) {
            throw cause;
        }
    }

    /** Stops receiving queries. Handlers that are running still respond. */
    @Override
    public void close() {
        queries.close();
    }
}
